package dev.millrace.schemas.converter;

import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.schemas.converter.type.ConnectSchemas;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.connect.data.ConnectSchema;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;

/** Makes Connect schemas and their values, with awkward names and extremes. */
final class RandomData {

    private static final List<String> FIELD_NAMES =
            List.of("id", "key", "Order Date", "Größe", "2026", "", "a b", "a_b", "a-b", "名前", "😀", "_", "a.b", "\"");
    private static final List<String> TYPE_NAMES = List.of(
            "Order",
            "shop.Order",
            "string",
            "record",
            "my-table",
            "a..b",
            "",
            "io.confluent.connect.avro.MapEntry",
            "io.confluent.connect.avro.ConnectDefault");
    private static final List<String> TEXTS = List.of("", "plain", "Größe", "😀", "\0", "\uFFFD", "?", "x".repeat(300));
    private static final long MS_PER_DAY = 86_400_000;

    private final Random random;

    RandomData(long seed) {
        random = new Random(seed);
    }

    Schema struct(int depth) {
        List<String> names = new ArrayList<>(FIELD_NAMES);
        Collections.shuffle(names, random);
        List<Field> fields = new ArrayList<>();
        for (String name : names.subList(0, random.nextInt(6))) {
            // Equal types share a definition.
            boolean repeats = !fields.isEmpty() && random.nextInt(4) == 0;
            fields.add(new Field(name, fields.size(), repeats ? any(fields).schema() : schema(depth - 1)));
        }
        String name = random.nextBoolean() ? any(TYPE_NAMES) : null;
        return new ConnectSchema(Schema.Type.STRUCT, false, null, name, null, null, null, fields, null, null);
    }

    Schema schema(int depth) {
        Schema schema = required(depth);
        if (random.nextInt(4) == 0) {
            schema = ConnectSchemas.withDefault(schema, value(schema));
        }
        return ConnectSchemas.optional(schema, random.nextBoolean());
    }

    private Schema required(int depth) {
        SchemaBuilder schema;
        switch (random.nextInt(depth > 0 ? 9 : 5)) {
            case 0, 1 -> schema = SchemaBuilder.type(Schema.Type.values()[random.nextInt(9)]);
            case 2, 3 -> schema = ConnectTypes.builder(any(List.of(LogicalType.values())));
            case 4 -> {
                schema = Decimal.builder(any(List.of(-3, 0, 2, 18, 70, 127)));
                if (random.nextBoolean()) {
                    schema.parameter("connect.decimal.precision", any(List.of("0", "1", "12", "100")));
                }
            }
            case 5 -> schema = SchemaBuilder.array(schema(depth - 1));
            case 6 ->
                schema = SchemaBuilder.map(random.nextBoolean() ? Schema.STRING_SCHEMA : schema(0), schema(depth - 1));
            default -> {
                return struct(depth);
            }
        }
        if (schema.name() == null && random.nextInt(5) == 0) {
            schema.name(any(TYPE_NAMES));
        }
        if (schema.version() == null && random.nextBoolean()) {
            schema.version(random.nextInt(3));
        }
        if (random.nextInt(5) == 0) {
            schema.doc(any(TEXTS)).parameter(any(FIELD_NAMES), any(TEXTS));
        }
        return schema.build();
    }

    Object value(Schema schema) {
        if (schema.isOptional() && random.nextInt(4) == 0) {
            return null;
        }
        LogicalType logical = ConnectTypes.logicalType(schema);
        if (logical == LogicalType.CONNECT_DECIMAL) {
            BigInteger digits = new BigInteger(any(List.of(0, 7, 8, 30, 59, 63, 64, 300)), random);
            return new BigDecimal(
                    random.nextBoolean() ? digits : digits.not(),
                    Integer.parseInt(schema.parameters().get(Decimal.SCALE_FIELD)));
        }
        if (logical == LogicalType.CONNECT_DATE) {
            return new Date(random.nextInt() * MS_PER_DAY);
        }
        if (logical == LogicalType.CONNECT_TIME || logical == LogicalType.CONNECT_TIMESTAMP) {
            return new Date(logical == LogicalType.CONNECT_TIME ? random.nextLong(MS_PER_DAY) : number());
        }
        return switch (schema.type()) {
            case BOOLEAN -> Boolean.valueOf(random.nextBoolean());
            case INT8 -> Byte.valueOf((byte) number());
            case INT16 -> Short.valueOf((short) number());
            case INT32 -> Integer.valueOf((int) number());
            case INT64 -> Long.valueOf(number());
            case FLOAT32 ->
                any(List.of(Float.NaN, Float.NEGATIVE_INFINITY, -0.0f, Float.MIN_VALUE, random.nextFloat()));
            case FLOAT64 ->
                any(List.of(Double.NaN, Double.POSITIVE_INFINITY, -0.0, Double.MAX_VALUE, random.nextGaussian()));
            case STRING -> any(TEXTS);
            case BYTES -> bytes();
            case ARRAY -> {
                List<Object> list = new ArrayList<>();
                for (int left = random.nextInt(3); left > 0; left--) {
                    list.add(value(schema.valueSchema()));
                }
                yield list;
            }
            case MAP -> {
                Map<Object, Object> map = new LinkedHashMap<>();
                for (int left = random.nextInt(3); left > 0; left--) {
                    map.put(value(schema.keySchema()), value(schema.valueSchema()));
                }
                yield map;
            }
            case STRUCT -> {
                Struct struct = new Struct(schema);
                schema.fields().forEach(field -> struct.put(field, value(field.schema())));
                yield struct;
            }
        };
    }

    private Object bytes() {
        byte[] bytes = new byte[2 + random.nextInt(4)];
        random.nextBytes(bytes);
        return random.nextBoolean() ? bytes : ByteBuffer.wrap(bytes, 1, bytes.length - 2);
    }

    private long number() {
        return any(List.of(0L, -1L, Long.MIN_VALUE, Long.MAX_VALUE, (long) Integer.MIN_VALUE, random.nextLong()));
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
