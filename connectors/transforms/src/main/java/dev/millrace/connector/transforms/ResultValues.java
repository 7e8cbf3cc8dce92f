package dev.millrace.connector.transforms;

import dev.cel.common.values.CelByteString;
import dev.cel.common.values.NullValue;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.errors.DataException;
import org.jspecify.annotations.Nullable;

/** Converts the results of expressions to Connect data. */
final class ResultValues {

    private static final long DAY_MS = 86_400_000;

    private ResultValues() {}

    /** Converts a result to a schema's type, or to its own type without a schema. */
    static @Nullable Object of(Object result, @Nullable Schema schema) {
        if (result instanceof NullValue) {
            return null;
        }
        if (result instanceof Map<?, ?> map && schema != null && schema.type() == Schema.Type.STRUCT) {
            Struct struct = new Struct(schema);
            map.forEach((name, item) -> {
                Field field = schema.field(name.toString());
                struct.put(name.toString(), of(item, field == null ? null : field.schema()));
            });
            return struct;
        }
        if (result instanceof Map<?, ?> map && (schema == null || schema.type() == Schema.Type.MAP)) {
            Map<@Nullable Object, @Nullable Object> entries = new LinkedHashMap<>();
            map.forEach((key, item) -> entries.put(
                    of(key, schema == null ? null : schema.keySchema()),
                    of(item, schema == null ? null : schema.valueSchema())));
            return entries;
        }
        if (result instanceof List<?> list && (schema == null || schema.type() == Schema.Type.ARRAY)) {
            List<@Nullable Object> items = new ArrayList<>();
            list.forEach(item -> items.add(of(item, schema == null ? null : schema.valueSchema())));
            return items;
        }
        return scalar(result, schema == null ? ResultSchemas.of(result, null) : schema);
    }

    private static Object scalar(Object result, Schema schema) {
        String wanted = ResultSchemas.kind(schema);
        String actual = ResultSchemas.kind(ResultSchemas.of(result, null));
        if (!wanted.equals(actual)
                && !(ResultSchemas.NUMBERS.contains(wanted) && ResultSchemas.NUMBERS.contains(actual))) {
            throw new DataException(
                    "the result has type " + actual + " instead of " + wanted + ": convert it in the expression");
        }
        if (result instanceof Instant instant) {
            long timeOfDayMs = Math.floorMod(instant.toEpochMilli(), DAY_MS);
            return Timestamp.toLogical(
                    Timestamp.SCHEMA,
                    switch (schema.name()) {
                        case Date.LOGICAL_NAME -> instant.toEpochMilli() - timeOfDayMs;
                        case Time.LOGICAL_NAME -> timeOfDayMs;
                        default -> instant.toEpochMilli();
                    });
        }
        if (result instanceof CelByteString bytes) {
            return bytes.toByteArray();
        }
        try {
            return ResultSchemas.NUMBERS.contains(wanted) ? number(result, schema) : result;
        } catch (ArithmeticException | NumberFormatException e) {
            throw new DataException(
                    "the result does not fit "
                            + (wanted.equals("int") ? schema.type().getName() : wanted) + ": declare another type",
                    e);
        }
    }

    private static Object number(Object result, Schema schema) {
        return switch (schema.type()) {
            case INT8 -> DecimalValue.exact(result).byteValueExact();
            case INT16 -> DecimalValue.exact(result).shortValueExact();
            case INT32 -> DecimalValue.exact(result).intValueExact();
            case INT64 ->
                result instanceof Long ? result : DecimalValue.exact(result).longValueExact();
            case FLOAT32 -> Float.valueOf(result.toString());
            case FLOAT64 -> result instanceof Double ? result : Double.valueOf(result.toString());
            default -> DecimalValue.exact(result).setScale(ResultSchemas.scale(schema), RoundingMode.HALF_UP);
        };
    }
}
