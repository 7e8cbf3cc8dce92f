package dev.millrace.schemas.serde;

import dev.millrace.schemas.client.BadRecordException;
import dev.millrace.schemas.client.TopicCache;
import dev.millrace.schemas.client.TopicSchemas;
import dev.millrace.schemas.client.WireFormat;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericContainer;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.DatumReader;
import org.apache.avro.io.DatumWriter;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.apache.avro.specific.SpecificData;
import org.apache.avro.specific.SpecificRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns a value into the bytes of a record: the id of its schema, then its payload. Any thread. */
final class RecordWriter {

    private static final Logger LOG = LoggerFactory.getLogger(AvroSerializer.class);

    private static final int RECORD_BYTES_EXPECTED = 256;
    private static final Schema STRING = Schema.create(Schema.Type.STRING);
    private static final Schema BYTES = Schema.create(Schema.Type.BYTES);
    private static final Map<Class<?>, Schema> PRIMITIVES = Map.of(
            Boolean.class, Schema.create(Schema.Type.BOOLEAN),
            Integer.class, Schema.create(Schema.Type.INT),
            Long.class, Schema.create(Schema.Type.LONG),
            Float.class, Schema.create(Schema.Type.FLOAT),
            Double.class, Schema.create(Schema.Type.DOUBLE),
            byte[].class, BYTES);

    /**
     * Writes the values of one topic and schema.
     *
     * @param resolution null if the registry's schema is the values' own
     */
    private record Plan(
            TopicSchemas.Writing target,
            DatumWriter<Object> writer,
            @Nullable Resolution resolution) {}

    /** Reads a payload as another schema, and writes it in that one. */
    private record Resolution(DatumReader<Object> reader, DatumWriter<Object> writer) {}

    private final TopicSchemas schemas;
    private final boolean removesJavaProperties;
    private final TopicCache<Schema, Plan> generic;
    private final TopicCache<Class<?>, TopicCache<Schema, Plan>> generated;

    RecordWriter(SerdeConfig config, boolean isKey) {
        schemas = new TopicSchemas(config, isKey);
        removesJavaProperties = config.getBoolean(SerdeConfig.REMOVE_JAVA_PROPERTIES);
        generic = plans(config.withLogicalTypes(new SpecificData()));
        generated = new TopicCache<>((topic, type) -> plans(SpecificData.getForClass(type)));
    }

    byte[] write(String topic, @Nullable Headers headers, Object value) {
        TopicCache<Schema, Plan> plans =
                value instanceof SpecificRecord ? generated.get(topic, value.getClass()) : generic;
        Plan plan = plans.get(topic, schemaOf(topic, value));
        TopicSchemas.Writing target = plan.target();
        Resolution resolution = plan.resolution();
        Object datum = value instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : value;
        try {
            byte[] record = resolution == null
                    ? encode(target.schema(), plan.writer(), datum)
                    : encode(target.schema(), resolution.writer(), resolve(plan.writer(), resolution, datum));
            WireFormat.writePrefix(record, target.id());
            schemas.removeTag(headers);
            return record;
        } catch (ExactWriter.Mismatch e) {
            throw new BadRecordException(topic, e.getMessage() + ": correct the record, or its schema");
        } catch (IOException | RuntimeException e) {
            // Avro's message may show the value.
            throw new BadRecordException(
                    topic,
                    "a " + value.getClass().getSimpleName() + " can't be written with schema " + target.id() + " ("
                            + e.getClass().getSimpleName() + "): correct the record, or its schema");
        }
    }

    private TopicCache<Schema, Plan> plans(SpecificData model) {
        return new TopicCache<>((topic, schema) -> {
            Schema own = removesJavaProperties ? withoutJavaProperties(schema) : schema;
            TopicSchemas.Writing target = schemas.forWriting(topic, own);
            Units.requireSame(topic, own, target.schema());
            Resolution resolution = target.schema().equals(own) ? null : resolution(own, target.schema());
            return new Plan(target, new ExactWriter(schema, model), resolution);
        });
    }

    private static Schema withoutJavaProperties(Schema schema) {
        return new Schema.Parser()
                .setValidateDefaults(false)
                .parse(schema.toString().replace(",\"avro.java.string\":\"String\"", ""));
    }

    /** Fields are matched by name. A writer for the target alone would take them by their positions. */
    private static Object resolve(DatumWriter<Object> own, Resolution resolution, Object datum) throws IOException {
        var payload = new ByteArrayOutputStream(RECORD_BYTES_EXPECTED);
        own.write(datum, EncoderFactory.get().directBinaryEncoder(payload, null));
        return resolution.reader().read(null, DecoderFactory.get().binaryDecoder(payload.toByteArray(), null));
    }

    private static Resolution resolution(Schema own, Schema target) {
        if (own.getType() == Schema.Type.RECORD && target.getType() == Schema.Type.RECORD) {
            List<String> lost = Schema.applyAliases(own, target).getFields().stream()
                    .map(Schema.Field::name)
                    .filter(name -> target.getField(name) == null)
                    .toList();
            if (!lost.isEmpty()) {
                LOG.warn(
                        "The registry's schema lacks fields, which are not written. record={} fields={}",
                        own.getFullName(),
                        lost);
            }
        }
        return new Resolution(
                new GenericDatumReader<>(own, target, RecordReader.genericModel()), new GenericDatumWriter<>(target));
    }

    /** Returns a record with room for its prefix. */
    private static byte[] encode(Schema schema, DatumWriter<Object> writer, Object datum) throws IOException {
        var out = new ByteArrayOutputStream(RECORD_BYTES_EXPECTED);
        for (int i = 0; i < WireFormat.PREFIX_BYTES; i++) {
            out.write(0);
        }
        if (schema.getType() == Schema.Type.BYTES) {
            out.writeBytes(Utils.toArray((ByteBuffer) datum));
        } else {
            writer.write(datum, EncoderFactory.get().directBinaryEncoder(out, null));
        }
        return out.toByteArray();
    }

    private static Schema schemaOf(String topic, Object value) {
        if (value instanceof GenericContainer container) {
            return container.getSchema();
        }
        if (value instanceof CharSequence) {
            return STRING;
        }
        Schema schema = value instanceof ByteBuffer ? BYTES : PRIMITIVES.get(value.getClass());
        if (schema == null) {
            throw new BadRecordException(
                    topic,
                    value.getClass().getName()
                            + " has no Avro schema: use a GenericRecord, a generated class, a number, a boolean, a string or bytes");
        }
        return schema;
    }
}
