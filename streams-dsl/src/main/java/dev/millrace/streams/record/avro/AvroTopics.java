package dev.millrace.streams.record.avro;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.avro.AvroDecoder;
import dev.millrace.rows.avro.AvroDecoders;
import dev.millrace.rows.avro.AvroEncoder;
import dev.millrace.rows.avro.AvroEncoders;
import dev.millrace.rows.binary.BinaryInput;
import dev.millrace.rows.binary.BinaryOutput;
import dev.millrace.rows.consumer.FetchedBlock;
import dev.millrace.schemas.client.BadRecordException;
import dev.millrace.schemas.client.LinkedSchema;
import dev.millrace.schemas.client.Registry;
import dev.millrace.schemas.client.RegistryConfig;
import dev.millrace.schemas.client.TopicSchemas;
import dev.millrace.schemas.client.WireFormat;
import dev.millrace.schemas.client.WireReader;
import dev.millrace.streams.record.BatchColumn;
import dev.millrace.streams.record.Containers;
import dev.millrace.streams.record.DeclaredType;
import dev.millrace.streams.record.RelationBatch;
import dev.millrace.streams.record.SchemaChanges;
import dev.millrace.streams.record.UnfitValueException;
import dev.millrace.streams.record.mapping.Shape;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.avro.Schema;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * Creates the Avro readers and writers of an application, which share one client of the registry. The readers also take the registry's other
 * types, since only a record's schema tells its type. Any thread.
 */
public final class AvroTopics {

    private static final int TYPICAL_BYTES = 128;

    private final Registry registry;
    private final RegistryConfig config;
    private final TopicSchemas keys;
    private final TopicSchemas values;
    /** Looks up the schemas of keys, and reads nothing else. */
    private final WireReader<Object> keyTags;

    /** Reads records in Confluent's wire format. One thread only. */
    public static final class Decoder implements RelationBatch.Reader {
        private final WireReader<Object> wire;

        private Decoder(WireReader<Object> wire) {
            this.wire = wire;
        }

        public @Nullable Object read(String topic, @Nullable Headers headers, byte[] record) {
            return wire.read(topic, headers, record);
        }

        @Override
        public @Nullable List<BatchColumn> readAll(FetchedBlock run) {
            var last = wire.lastReaderFor(
                    run.partition().topic(), run.headers(0), run.values().copyOfBytes(0));
            return last instanceof Payloads known && known.columns != null
                    ? known.columns.read(run.values(), run.size())
                    : null;
        }
    }

    private record Payloads(AvroDecoder decoder, @Nullable AvroColumns columns, SchemaChanges changes)
            implements WireReader.PayloadReader<Object> {

        @Override
        public @Nullable Object read(byte[] record, int offset) {
            changes.onRecord(this);
            try {
                return decoder.read(new BinaryInput(record, offset, Containers.DEPTH_MAX));
            } catch (ValueException e) {
                throw new UnfitValueException(e);
            }
        }
    }

    public AvroTopics(Map<String, ?> settings) {
        this.config = new RegistryConfig(settings);
        this.registry = config.registry();
        this.keys = new TopicSchemas(config, registry, true);
        this.values = new TopicSchemas(config, registry, false);
        this.keyTags = WireReader.ofAnyType(
                keys, (topic, schema) -> (record, offset) -> null, (topic, schema) -> (record, offset) -> null);
    }

    /** @param others returns the reader for a topic and a schema of Protobuf or JSON Schema */
    public Decoder decoder(
            DeclaredType type,
            boolean isKey,
            SchemaChanges changes,
            BiFunction<String, LinkedSchema, WireReader.PayloadReader<Object>> others) {
        return new Decoder(WireReader.ofAnyType(
                isKey ? keys : values, (topic, schema) -> payloadReader(schema, type, changes), others));
    }

    /** Returns the writer for the values of a shape in a topic. Registers their schema. */
    public Function<Object, byte[]> encoder(String topic, Shape shape, boolean isKey) {
        TopicSchemas schemas = isKey ? keys : values;
        Schema own = AvroSchemas.of(shape);
        TopicSchemas.Writing writing = schemas.forWriting(topic, own);
        if (!writing.schema().equals(own)) {
            throw new ConfigException("Topic " + topic + ": a record class is written only with its own schema: remove "
                    + RegistryConfig.USE_LATEST + " and " + RegistryConfig.USE_ID + ", or give the topic an AvroSerde");
        }
        AvroEncoder encoder = AvroEncoders.payload(own, AvroWriters.of(shape));
        return value -> write(encoder, writing.id(), value);
    }

    /** Returns whether the keys or values of a topic may be Avro. Asks the registry each time. */
    public boolean mayHaveSchema(String topic, boolean isKey) {
        boolean byTopic = config.getString(isKey ? RegistryConfig.KEY_STRATEGY : RegistryConfig.VALUE_STRATEGY)
                .endsWith("TopicNameStrategy");
        return !byTopic || registry.version(topic + (isKey ? "-key" : "-value"), Registry.LATEST) != null;
    }

    /** Returns whether the registry has the schema that the first bytes of a key name. */
    public boolean hasSchemaOfKey(String topic, byte[] key) {
        try {
            keyTags.read(topic, null, key);
            return true;
        } catch (BadRecordException unknown) {
            return false;
        }
    }

    private static byte[] write(AvroEncoder encoder, int schemaId, Object value) {
        var out = new BinaryOutput(TYPICAL_BYTES);
        out.begin(WireFormat.PREFIX_BYTES);
        try {
            encoder.write(value, out);
        } catch (ValueException e) {
            throw new UnfitValueException(e);
        }
        byte[] record = out.toBytes();
        WireFormat.writePrefix(record, schemaId);
        return record;
    }

    private static WireReader.PayloadReader<Object> payloadReader(
            Schema schema, DeclaredType type, SchemaChanges changes) {
        AvroDecoder decoder = AvroDecoders.payload(schema, new AvroReaders().of(schema, type));
        return new Payloads(decoder, AvroColumns.of(schema, type), changes);
    }
}
