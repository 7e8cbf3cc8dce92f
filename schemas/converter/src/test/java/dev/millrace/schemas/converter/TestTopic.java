package dev.millrace.schemas.converter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.schemas.client.WireFormat;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.apache.avro.NameValidator;
import org.apache.avro.Schema.Parser;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;

/** A topic's registry, with one converter that writes and another that reads. JSON in tests has ' for ". */
final class TestTopic {

    static final String NAME = "orders";
    static final String SUBJECT = "orders-value";

    final CheckingRegistry registry = new CheckingRegistry();
    long nowMs;

    private final AvroConverter writer;
    private final AvroConverter reader = converter();

    /** The settings are the writer's, as names and values in turn. */
    TestTopic(String... settings) {
        writer = converter(settings);
    }

    AvroConverter converter(String... settings) {
        Map<String, String> all = new HashMap<>(Map.of("schema.registry.url", "mock://unused"));
        for (int i = 0; i < settings.length; i += 2) {
            all.put(settings[i], settings[i + 1]);
        }
        AvroConverter converter = new AvroConverter(config -> registry, () -> nowMs);
        converter.configure(all, false);
        return converter;
    }

    byte[] write(Schema schema, Object value) {
        return writer.fromConnectData(NAME, schema, value);
    }

    byte[] write(Struct struct) {
        return write(struct.schema(), struct);
    }

    SchemaAndValue read(byte[] record) {
        return reader.toConnectData(NAME, record);
    }

    /** Writes a struct, checks that it comes back with its schema, and returns its record. */
    byte[] assertSurvives(Struct struct) {
        byte[] record = write(struct);
        assertThat(read(record)).isEqualTo(new SchemaAndValue(struct.schema(), struct));
        return record;
    }

    /** Returns a record's schema, as Avro's strictest parser reads it. */
    org.apache.avro.Schema schemaOf(byte[] record) {
        return new Parser(NameValidator.STRICT_VALIDATOR).parse(textOf(record));
    }

    String textOf(byte[] record) {
        return registry.memory.byId(ByteBuffer.wrap(record).getInt(1)).text();
    }

    /** Returns a record as Avro's own reader gives it. */
    Object readByAvro(byte[] record) {
        try {
            BinaryDecoder in = DecoderFactory.get()
                    .binaryDecoder(record, WireFormat.PREFIX_BYTES, record.length - WireFormat.PREFIX_BYTES, null);
            Object value = new GenericDatumReader<>(schemaOf(record)).read(null, in);
            assertThat(in.isEnd()).isTrue();
            return value;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the record that Avro's own writer makes of a value in Avro's JSON encoding. */
    byte[] writtenByAvro(String schema, String json) {
        org.apache.avro.Schema parsed = new Parser().setValidateDefaults(false).parse(json(schema));
        try {
            Object value = new GenericDatumReader<>(parsed)
                    .read(null, DecoderFactory.get().jsonDecoder(parsed, json(json)));
            var payload = new ByteArrayOutputStream();
            new GenericDatumWriter<>(parsed).write(value, EncoderFactory.get().directBinaryEncoder(payload, null));
            return record(register(schema), payload.toByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Adds a version to the subject, without a check. */
    int register(String schema) {
        return registry.memory.register(SUBJECT, json(schema), false);
    }

    static byte[] record(int id, byte[] payload) {
        return ByteBuffer.allocate(WireFormat.PREFIX_BYTES + payload.length)
                .put((byte) 0)
                .putInt(id)
                .put(payload)
                .array();
    }

    static String json(String text) {
        return text.replace('\'', '"');
    }

    /** Returns the Avro schema of a record Order with these fields. */
    static String order(String fields) {
        return "{'type':'record','name':'Order','fields':[" + fields + "]}";
    }

    /** Returns a struct Order, from the name, schema and value of each field in turn. */
    static Struct row(Object... fields) {
        SchemaBuilder builder = SchemaBuilder.struct().name("Order");
        for (int i = 0; i < fields.length; i += 3) {
            builder.field((String) fields[i], ((Schema) fields[i + 1]).schema());
        }
        Struct struct = new Struct(builder.build());
        for (int i = 0; i < fields.length; i += 3) {
            struct.put((String) fields[i], fields[i + 2]);
        }
        return struct;
    }
}
