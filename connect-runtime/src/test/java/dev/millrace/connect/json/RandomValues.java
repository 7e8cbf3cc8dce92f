package dev.millrace.connect.json;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;

/** Creates schemas and values of all Connect types, with their extremes. */
final class RandomValues {

    private static final int SCALARS = 13;

    private final Random random;

    RandomValues(long seed) {
        random = new Random(seed);
    }

    Schema schema(int depth) {
        int kind = random.nextInt(depth == 0 ? SCALARS : SCALARS + 8);
        SchemaBuilder schema = switch (kind) {
            case 0 -> SchemaBuilder.bool();
            case 1 -> SchemaBuilder.int8();
            case 2 -> SchemaBuilder.int16();
            case 3 -> SchemaBuilder.int32();
            case 4 -> SchemaBuilder.int64();
            case 5 -> SchemaBuilder.float32();
            case 6 -> SchemaBuilder.float64();
            case 7 -> SchemaBuilder.string().doc(text());
            case 8 -> SchemaBuilder.bytes();
            case 9 -> Decimal.builder(random.nextInt(-3, 40));
            case 10 -> Date.builder();
            case 11 -> Time.builder();
            case 12 -> Timestamp.builder();
            case 13 -> SchemaBuilder.array(schema(depth - 1));
            case 14 -> SchemaBuilder.map(Schema.STRING_SCHEMA, schema(depth - 1));
            case 15 -> SchemaBuilder.map(Schema.INT32_SCHEMA, schema(depth - 1));
            default -> struct(depth);
        };
        if (kind < SCALARS && random.nextInt(4) == 0) {
            Object standard = value(schema);
            if (!standard.toString().equals("-0.0")) { // A schema is read as a tree, which has no negative zero.
                schema.defaultValue(standard);
            }
        }
        return (random.nextBoolean() ? schema.optional() : schema).build();
    }

    private SchemaBuilder struct(int depth) {
        SchemaBuilder struct = SchemaBuilder.struct();
        for (int i = random.nextInt(6); i > 0; i--) {
            struct.field(text() + "_" + i, schema(depth - 1));
        }
        return struct;
    }

    Object value(Schema schema) {
        if (schema.isOptional() && random.nextInt(5) == 0) {
            return null;
        }
        return switch (String.valueOf(schema.name())) {
            case Decimal.LOGICAL_NAME ->
                new BigDecimal(
                        new BigInteger(200, random).multiply(BigInteger.valueOf(random.nextInt(-1, 2))),
                        Integer.parseInt(schema.parameters().get(Decimal.SCALE_FIELD)));
            case Date.LOGICAL_NAME -> Date.toLogical(schema, random.nextInt());
            case Time.LOGICAL_NAME -> Time.toLogical(schema, random.nextInt(86_400_001));
            case Timestamp.LOGICAL_NAME -> Timestamp.toLogical(schema, random.nextLong());
            default -> ofType(schema);
        };
    }

    private Object ofType(Schema schema) {
        return switch (schema.type()) {
            case BOOLEAN -> random.nextBoolean();
            case INT8 -> (byte) random.nextInt();
            case INT16 -> oneOf(Short.MIN_VALUE, Short.MAX_VALUE, (short) random.nextInt());
            case INT32 -> oneOf(Integer.MIN_VALUE, Integer.MAX_VALUE, random.nextInt());
            case INT64 -> oneOf(Long.MIN_VALUE, Long.MAX_VALUE, random.nextLong());
            case FLOAT32 ->
                oneOf(Float.NaN, Float.NEGATIVE_INFINITY, -0f, Float.MIN_VALUE, Float.intBitsToFloat(random.nextInt()));
            case FLOAT64 ->
                oneOf(Double.NaN, Double.POSITIVE_INFINITY, -0d, 2e23, Double.longBitsToDouble(random.nextLong()));
            case STRING -> text();
            case BYTES -> new BigInteger(random.nextInt(900), random).toByteArray();
            case ARRAY -> list(schema);
            case MAP -> map(schema);
            case STRUCT -> structValue(schema);
        };
    }

    private List<Object> list(Schema schema) {
        List<Object> list = new ArrayList<>();
        for (int i = random.nextInt(4); i > 0; i--) {
            list.add(value(schema.valueSchema()));
        }
        return list;
    }

    private Map<Object, Object> map(Schema schema) {
        Map<Object, Object> map = new HashMap<>();
        for (int i = random.nextInt(4); i > 0; i--) {
            map.put(value(schema.keySchema()), value(schema.valueSchema()));
        }
        return map;
    }

    private Struct structValue(Schema schema) {
        var struct = new Struct(schema);
        for (Field field : schema.fields()) {
            struct.put(field, value(field.schema()));
        }
        return struct;
    }

    private String text() {
        return (String) oneOf("", "NaN", "a \"b\"\\\n\0", "Zoë 😀", "id" + random.nextInt(100));
    }

    private Object oneOf(Object... values) {
        return values[random.nextInt(values.length)];
    }
}
