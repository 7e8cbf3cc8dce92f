package dev.millrace.schemas.formats;

import static java.util.Objects.requireNonNull;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.schema.InvalidSchemaException;
import dev.millrace.schemas.client.BadRecordException;
import dev.millrace.schemas.client.LinkedSchema;
import dev.millrace.schemas.client.RegistryConfig;
import dev.millrace.schemas.client.RegistryRefusedException;
import dev.millrace.schemas.client.RegistryUnavailableException;
import dev.millrace.schemas.client.StoredSchema;
import dev.millrace.schemas.client.Subject;
import dev.millrace.schemas.client.TopicCache;
import dev.millrace.schemas.client.TopicSchemas;
import dev.millrace.schemas.client.WireFormat;
import dev.millrace.schemas.client.WireReader;
import dev.millrace.schemas.formats.type.PayloadCodec;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.connect.components.Versioned;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.storage.Converter;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts keys or values to a language of the registry, and back. A value comes back as it was, or a {@link DataException} names its
 * field. A registry that is away is a {@link RetriableException}. Thread-safe once it is configured.
 */
@SuppressWarnings("NullAway.Init") // A plugin is configured after its construction.
abstract class RegistryConverter implements Converter, Versioned {

    private static final Logger LOG = LoggerFactory.getLogger(RegistryConverter.class);

    /** Kafka Connect can skip the records of a refused schema, and each of them would ask the registry. */
    private static final long REFUSAL_KEPT_NANOS = Duration.ofSeconds(30).toNanos();

    /**
     * The way to write the values of one Connect schema.
     *
     * @param id registers the schema, if that is needed
     */
    record Writing(PayloadCodec.Writer payloads, Supplier<Integer> id) {}

    private final String type;
    private final TopicCache<Optional<Schema>, Plan> plans =
            new TopicCache<>((topic, schema) -> new Plan(topic, schema.orElse(null)));
    private TopicSchemas schemas;
    private WireReader<SchemaAndValue> readers;

    /** Most records have the topic and the schema object of the one before. Equal schemas are slow to compare. */
    private volatile @Nullable Use last;

    private record Use(@Nullable Schema schema, Plan plan) {}

    RegistryConverter(String type) {
        this.type = type;
    }

    /** Reads the settings of the language. */
    abstract void configure(RegistryConfig config);

    abstract PayloadCodec.Reader reader(String topic, LinkedSchema written);

    abstract Writing writing(@Nullable Schema schema, Function<String, Subject> subjectOfName) throws ValueException;

    @Override
    public String version() {
        return Objects.requireNonNullElse(getClass().getPackage().getImplementationVersion(), "dev");
    }

    @Override
    public void configure(Map<String, ?> settings, boolean isKey) {
        var config = new RegistryConfig(config(), settings);
        configure(config);
        schemas = new TopicSchemas(config, isKey);
        readers = WireReader.ofType(schemas, type, this::payloadReader);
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
            byte[] record = planOf(topic, schema).write(value);
            schemas.removeTag(headers);
            return record;
        } catch (ValueException | InvalidSchemaException e) {
            throw new DataException("Topic " + topic + ": " + problem("written", e), e);
        } catch (RegistryRefusedException | RegistryUnavailableException e) {
            throw registryFailure(e);
        }
    }

    /** A connector may change a builder between two records, so only a built schema is known by its identity. */
    @SuppressWarnings("ReferenceEquality")
    private Plan planOf(String topic, @Nullable Schema schema) {
        Use use = last;
        if (use == null || use.schema != schema || !use.plan.topic.equals(topic)) {
            Schema built = schema == null ? null : built(schema);
            use = new Use(Objects.equals(built, schema) ? schema : built, plans.get(topic, Optional.ofNullable(built)));
            last = use;
        }
        return use.plan;
    }

    private static Schema built(Schema schema) {
        Map<String, Schema> members = ConnectTypes.members(schema);
        members.replaceAll((name, member) -> built(member));
        return members.isEmpty() ? schema.schema() : ConnectTypes.withMembers(schema, members);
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
            return requireNonNull(readers.read(topic, headers, bytes));
        } catch (BadRecordException e) {
            throw new DataException(e.getMessage(), e);
        } catch (RegistryRefusedException | RegistryUnavailableException e) {
            throw registryFailure(e);
        }
    }

    private WireReader.PayloadReader<SchemaAndValue> payloadReader(String topic, LinkedSchema written) {
        PayloadCodec.Reader reader;
        try {
            reader = reader(topic, written);
        } catch (InvalidSchemaException e) {
            throw new BadRecordException(topic, problem("read", e));
        }
        return (record, offset) -> {
            try {
                return reader.read(record, offset);
            } catch (ValueException e) {
                throw e.innermostField() == null
                        ? new BadRecordException(topic, problem("read", e))
                        : Code.BAD_ROW
                                .of("Topic {}: {}", topic, problem("read", e))
                                .inside(DataException::new);
            } catch (InvalidSchemaException e) {
                throw new BadRecordException(topic, problem("read", e));
            }
        };
    }

    private String problem(String action, Exception cause) {
        return "the " + schemas.part() + " can't be " + action + " as " + StoredSchema.titleOf(type) + ": "
                + cause.getMessage();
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

    /** Writes the records of one topic and Connect schema. */
    private final class Plan {
        private final String topic;
        private final @Nullable Schema schema;
        private @Nullable Writing writing;
        private int id = StoredSchema.NO_ID;
        private @Nullable RegistryRefusedException refusal;
        private long refusedNanos;

        Plan(String topic, @Nullable Schema schema) {
            this.topic = topic;
            this.schema = schema;
        }

        synchronized byte[] write(Object value) throws ValueException {
            if (refusal != null && System.nanoTime() - refusedNanos < REFUSAL_KEPT_NANOS) {
                throw refusal;
            }
            try {
                if (writing == null) {
                    writing = writing(schema, name -> schemas.subject(topic, type, name));
                }
                // The payload comes first, so a value that is refused leaves no version in the subject.
                byte[] payload = writing.payloads().write(value);
                if (id == StoredSchema.NO_ID) {
                    id = writing.id().get();
                }
                byte[] record = new byte[WireFormat.PREFIX_BYTES + payload.length];
                WireFormat.writePrefix(record, id);
                System.arraycopy(payload, 0, record, WireFormat.PREFIX_BYTES, payload.length);
                return record;
            } catch (RegistryRefusedException e) {
                LOG.error("No record of this schema is written. {}", e.getMessage());
                writing = null;
                refusal = e;
                refusedNanos = System.nanoTime();
                throw e;
            }
        }
    }

    /** Defines Confluent's switches that would change the result, so that validation refuses them. */
    static ConfigDef withUnsupported(ConfigDef definition, String... names) {
        for (String name : names) {
            definition.define(
                    name,
                    ConfigDef.Type.BOOLEAN,
                    false,
                    RegistryConverter::requireOff,
                    ConfigDef.Importance.LOW,
                    "Must be false.");
        }
        return definition;
    }

    private static void requireOff(String name, Object value) {
        if (Boolean.TRUE.equals(value)) {
            throw new ConfigException(name + " is not supported: remove the setting");
        }
    }
}
