package dev.millrace.schemas.converter;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.batch.BatchConverter;
import dev.millrace.rows.contract.batch.ColumnVector;
import dev.millrace.rows.contract.batch.SchemaAndRows;
import dev.millrace.schemas.client.BadRecordException;
import dev.millrace.schemas.client.Registry;
import dev.millrace.schemas.client.RegistryConfig;
import dev.millrace.schemas.client.RegistryRefusedException;
import dev.millrace.schemas.client.RegistryUnavailableException;
import dev.millrace.schemas.client.TopicSchemas;
import dev.millrace.schemas.client.WireReader;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.connect.components.Versioned;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.errors.RetriableException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts keys or values to Avro in Confluent's wire format, and back. It also reads the registry's other types. A value comes back as it was, or a {@link
 * DataException} names its field. A registry that is away is a {@link RetriableException}. Thread-safe once it is configured.
 */
@SuppressWarnings("NullAway.Init") // A plugin is configured after its construction.
public final class AvroConverter implements BatchConverter, Versioned {

    private static final Logger LOG = LoggerFactory.getLogger(AvroConverter.class);

    private final Function<RegistryConfig, Registry> registries;
    private final LongSupplier clockMs;

    private TopicSchemas schemas;
    private TopicWriters writers;
    private WireReader<SchemaAndValue> readers;

    public AvroConverter() {
        this(RegistryConfig::registry, System::currentTimeMillis);
    }

    AvroConverter(Function<RegistryConfig, Registry> registries, LongSupplier clockMs) {
        this.registries = registries;
        this.clockMs = clockMs;
    }

    @Override
    public String version() {
        return Objects.requireNonNullElse(AvroConverter.class.getPackage().getImplementationVersion(), "dev");
    }

    @Override
    public ConfigDef config() {
        return AvroConverterConfig.converterDefinition();
    }

    @Override
    public void configure(Map<String, ?> settings, boolean isKey) {
        AvroConverterConfig config = new AvroConverterConfig(settings);
        schemas = new TopicSchemas(config, registries.apply(config), isKey);
        writers = new TopicWriters(
                new Registration(schemas, clockMs, isKey && Mirror.isEnabled(settings)),
                config.mapping(),
                config.getBoolean(RegistryConfig.AUTO_REGISTER));
        readers = WireReader.ofAnyType(
                schemas, new PayloadReaders(schemas, config.mapping())::of, new LanguagePayloads(schemas.part())::of);
    }

    @Override
    public byte @Nullable [] fromConnectData(String topic, @Nullable Schema schema, @Nullable Object value) {
        return fromConnectData(topic, null, schema, value);
    }

    @Override
    public byte @Nullable [] fromConnectData(
            String topic, @Nullable Headers headers, @Nullable Schema schema, @Nullable Object value) {
        if (value == null) {
            return null;
        }
        try {
            byte[] record = writers.write(topic, schema, value);
            schemas.removeTag(headers);
            return record;
        } catch (ValueException e) {
            throw new DataException(
                    "Topic " + topic + ": the " + schemas.part() + " can't be written as Avro: " + e.getMessage(), e);
        } catch (RegistryRefusedException | RegistryUnavailableException e) {
            throw registryFailure(e);
        }
    }

    @Override
    public SchemaAndValue toConnectData(String topic, byte @Nullable [] bytes) {
        return toConnectData(topic, null, bytes);
    }

    @Override
    public SchemaAndValue toConnectData(String topic, @Nullable Headers headers, byte @Nullable [] bytes) {
        if (bytes == null) {
            return SchemaAndValue.NULL;
        }
        try {
            return Objects.requireNonNull(readers.read(topic, headers, bytes));
        } catch (BadRecordException e) {
            throw new DataException(e.getMessage(), e);
        } catch (RegistryRefusedException | RegistryUnavailableException e) {
            throw registryFailure(e);
        }
    }

    @Override
    public @Nullable ColumnVector fromRows(String topic, SchemaAndRows rows) {
        return writers.write(topic, rows);
    }

    @Override
    public @Nullable SchemaAndRows toRows(String topic, Headers headers, ColumnVector records, int count) {
        return readers.lastReaderFor(topic, headers, records.copyOfBytes(0)) instanceof PayloadReaders.Direct reader
                ? reader.read(records, count)
                : null;
    }

    /** Millrace's worker skips no record for these two, which it knows by Kafka's superclasses of their causes. */
    private static ConnectException registryFailure(KafkaException cause) {
        if (cause instanceof RegistryUnavailableException) {
            // Kafka's workers retry without a word.
            LOG.info("{}", cause.getMessage());
            return new RetriableException(cause.getMessage(), cause);
        }
        return new ConnectException(cause.getMessage(), cause);
    }
}
