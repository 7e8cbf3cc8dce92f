package dev.millrace.schemas.converter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.type.LogicalType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import org.apache.avro.LogicalTypes;
import org.apache.avro.generic.GenericRecord;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;

@Tag("long")
class RoundTripPropertyTest {

    @Property(seed = "1", tries = 1_000, shrinking = ShrinkingMode.OFF)
    void any_struct_comes_back_with_its_schema_and_avros_reader_sees_the_same_values(@ForAll long seed) {
        RandomData data = new RandomData(seed);
        Schema schema = data.struct(3);
        TestTopic topic = new TestTopic();
        for (int i = 0; i < 3; i++) {
            Object value = data.value(schema);

            byte[] record = topic.write(schema, value);

            SchemaAndValue back = topic.read(record);
            assertThat(describe(back.schema())).isEqualTo(describe(schema));
            assertThat(plain(back.schema(), back.value())).isEqualTo(plain(schema, value));
            assertThat(plainOfAvro(topic.schemaOf(record), topic.readByAvro(record)))
                    .isEqualTo(plain(schema, value));
        }
    }

    @Property(seed = "2", tries = 500, shrinking = ShrinkingMode.OFF)
    void any_key_comes_back_with_its_schema(@ForAll long seed) {
        RandomData data = new RandomData(seed);
        Schema schema = data.schema(1);
        Object value = data.value(schema);
        TestTopic topic = new TestTopic();

        SchemaAndValue back = topic.read(topic.write(schema, value));

        assertThat(plain(schema, back.value())).isEqualTo(plain(schema, value));
        assertThat(describe(back.schema())).isEqualTo(describe(value == null ? null : schema));
    }

    @Property(seed = "3", tries = 300, shrinking = ShrinkingMode.OFF)
    void a_changed_byte_gives_a_valid_struct_or_one_line(@ForAll long seed) {
        RandomData data = new RandomData(seed);
        Schema schema = data.struct(3);
        TestTopic topic = new TestTopic();
        byte[] record = topic.write(schema, data.value(schema));
        Random random = new Random(seed);
        for (int i = 0; i < 20; i++) {
            byte[] damaged = record.clone();
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            try {
                ((Struct) topic.read(damaged).value()).validate();
            } catch (DataException e) {
                assertThat(e.getMessage()).startsWith("Topic orders: ").hasLineCount(1);
            }
        }
    }

    /** Lists all parts of a schema. Connect's own comparison fails for defaults with bytes or structs. */
    private static List<Object> describe(Schema schema) {
        if (schema == null) {
            return List.of();
        }
        List<Object> parts = new ArrayList<>(Arrays.asList(
                schema.type(),
                schema.isOptional(),
                schema.name(),
                schema.version(),
                schema.doc(),
                schema.parameters()));
        parts.add(plain(schema, schema.defaultValue()));
        switch (schema.type()) {
            case STRUCT -> schema.fields().forEach(field -> parts.add(List.of(field.name(), describe(field.schema()))));
            case MAP -> parts.add(List.of(describe(schema.keySchema()), describe(schema.valueSchema())));
            case ARRAY -> parts.add(describe(schema.valueSchema()));
            default -> {}
        }
        return parts;
    }

    /** Returns a value in classes that compare by content: a struct is a list, and a map a set of pairs. */
    private static Object plain(Schema schema, Object value) {
        if (value instanceof Struct struct) {
            List<Object> fields = new ArrayList<>();
            for (Field field : schema.fields()) {
                fields.add(plain(field.schema(), struct.getWithoutDefault(field.name())));
            }
            return fields;
        }
        if (value instanceof Map<?, ?> map) {
            Set<Object> pairs = new HashSet<>();
            map.forEach((key, part) ->
                    pairs.add(Arrays.asList(plain(schema.keySchema(), key), plain(schema.valueSchema(), part))));
            return pairs;
        }
        if (value instanceof List<?> list) {
            return list.stream()
                    .map(element -> plain(schema.valueSchema(), element))
                    .toList();
        }
        if (value instanceof Date time) {
            return time.getTime() / (ConnectTypes.logicalType(schema) == LogicalType.CONNECT_DATE ? 86_400_000 : 1);
        }
        if (value instanceof BigDecimal decimal) {
            assertThat(String.valueOf(decimal.scale()))
                    .isEqualTo(schema.parameters().get("scale"));
            return decimal.stripTrailingZeros();
        }
        if (value != null && schema.type().compareTo(Schema.Type.INT64) <= 0) {
            assertThat(org.apache.kafka.connect.data.ConnectSchema.schemaType(value.getClass()))
                    .isEqualTo(schema.type());
            return ((Number) value).longValue();
        }
        return value instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : value;
    }

    /** Reads a value by Avro's own attributes, as a program without Connect does. */
    private static Object plainOfAvro(org.apache.avro.Schema type, Object value) {
        if (value == null) {
            return null;
        }
        return switch (type.getType()) {
            case UNION -> plainOfAvro(type.getTypes().get(type.getTypes().get(0).isNullable() ? 1 : 0), value);
            case RECORD ->
                type.getFields().stream()
                        .map(field -> plainOfAvro(field.schema(), ((GenericRecord) value).get(field.pos())))
                        .toList();
            case MAP ->
                ((Map<?, ?>) value)
                        .entrySet().stream()
                                .map(entry -> Arrays.asList(
                                        entry.getKey().toString(), plainOfAvro(type.getValueType(), entry.getValue())))
                                .collect(Collectors.toSet());
            case ARRAY -> {
                org.apache.avro.Schema item = type.getElementType();
                List<Object> items = ((List<?>) value)
                        .stream().map(part -> plainOfAvro(item, part)).toList();
                boolean isMap = item.getProp("connect.internal.type") != null
                        || (item.getName().equals("MapEntry") && item.getProp("connect.name") == null);
                yield isMap ? new HashSet<>(items) : items;
            }
            case STRING -> value.toString();
            case INT -> Long.valueOf((Integer) value);
            case BYTES -> type.getProp("logicalType") == null ? value : decimal(type, (ByteBuffer) value);
            default -> value;
        };
    }

    private static BigDecimal decimal(org.apache.avro.Schema type, ByteBuffer bytes) {
        var logical = (LogicalTypes.Decimal) LogicalTypes.fromSchema(type);
        BigDecimal decimal =
                new BigDecimal(new BigInteger(bytes.array(), bytes.position(), bytes.remaining()), logical.getScale());
        assertThat(decimal.precision()).isLessThanOrEqualTo(logical.getPrecision());
        return decimal.stripTrailingZeros();
    }
}
