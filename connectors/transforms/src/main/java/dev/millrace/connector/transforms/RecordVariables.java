package dev.millrace.connector.transforms;

import dev.cel.common.values.CelByteString;
import dev.cel.common.values.NullValue;
import dev.cel.runtime.CelVariableResolver;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.Fields;
import dev.millrace.rows.connect.ValueText;
import dev.millrace.rows.value.Numbers;
import dev.millrace.rows.value.Times;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.jspecify.annotations.Nullable;

/** Converts the parts of a record that an expression reads to CEL's values, each once. */
final class RecordVariables implements CelVariableResolver {

    private final ConnectRecord<?> record;
    private final Map<String, Object> converted = new HashMap<>(4);

    RecordVariables(ConnectRecord<?> record) {
        this.record = record;
    }

    @Override
    public Optional<Object> find(String name) {
        return Optional.ofNullable(converted.computeIfAbsent(name, this::convert));
    }

    private @Nullable Object convert(String name) {
        boolean withTimes = name.startsWith(TimeOperands.TWIN);
        return switch (withTimes ? name.substring(TimeOperands.TWIN.length()) : name) {
            case "key" -> toCel(record.keySchema(), record.key(), withTimes);
            case "value" -> toCel(record.valueSchema(), record.value(), withTimes);
            case "topic" -> toCel(null, record.topic(), false);
            case "partition" -> toCel(null, record.kafkaPartition(), false);
            case "timestamp" ->
                record.timestamp() == null ? NullValue.NULL_VALUE : Instant.ofEpochMilli(record.timestamp());
            case "headers" -> {
                Map<String, Object> headers = new LinkedHashMap<>();
                record.headers()
                        .forEach(
                                header -> headers.put(header.key(), toCel(header.schema(), header.value(), withTimes)));
                yield headers;
            }
            default -> null;
        };
    }

    /** @param withTimes whether Debezium's times are timestamps and durations, instead of numbers and text */
    private static Object toCel(@Nullable Schema schema, @Nullable Object value, boolean withTimes) {
        if (value == null) {
            return NullValue.NULL_VALUE;
        }
        if (value instanceof Struct struct) {
            Map<String, Object> fields = new LinkedHashMap<>();
            for (Field field : struct.schema().fields()) {
                fields.put(field.name(), toCel(field.schema(), Fields.value(struct, field), withTimes));
            }
            return ValueText.isNested(struct) ? fields : decimal(struct, fields);
        }
        Schema items = schema != null && !schema.type().isPrimitive() && schema.type() != Schema.Type.STRUCT
                ? schema.valueSchema()
                : null;
        if (value instanceof Map<?, ?> map) {
            Map<Object, Object> entries = new LinkedHashMap<>();
            map.forEach((key, item) -> entries.put(toCel(null, key, false), toCel(items, item, withTimes)));
            return entries;
        }
        if (value instanceof List<?> list) {
            return list.stream().map(item -> toCel(items, item, withTimes)).toList();
        }
        return withTimes && schema != null && ResultSchemas.isTime(schema) ? time(schema, value) : scalar(value);
    }

    private static Object decimal(Struct struct, Map<String, Object> fields) {
        try {
            return new DecimalValue.OfStruct(
                    Numbers.toDecimal(Objects.requireNonNull(ConnectValues.toJava(struct.schema(), struct))), fields);
        } catch (ValueException e) {
            return fields; // Only an expression that computes with it fails.
        }
    }

    /** Returns a timestamp or a duration. A time of day is on the first day of 1970, as in Connect. */
    private static Object time(Schema schema, Object value) {
        try {
            Object time = Objects.requireNonNull(ConnectValues.toJava(schema, value));
            if (time instanceof LocalTime local) {
                return local.atDate(LocalDate.EPOCH).toInstant(ZoneOffset.UTC);
            }
            if (time instanceof OffsetTime zoned) {
                return zoned.atDate(LocalDate.EPOCH).toInstant();
            }
            return time instanceof Duration || Times.isInfinite(time) ? time : Times.toInstant(time, ZoneOffset.UTC);
        } catch (ValueException e) {
            return e.getMessage(); // Only an expression that computes with it fails.
        }
    }

    @SuppressWarnings("JavaUtilDate") // Connect's type for times. Its SQL subclasses refuse toInstant.
    private static Object scalar(Object value) {
        if (value instanceof String || value instanceof Long || value instanceof Double || value instanceof Boolean) {
            return value;
        }
        if (value instanceof Integer || value instanceof Short || value instanceof Byte) {
            return ((Number) value).longValue();
        }
        if (value instanceof Float) {
            return Double.valueOf(value.toString()); // Widening would make 0.1f differ from 0.1.
        }
        if (value instanceof BigDecimal number) {
            return new DecimalValue(number);
        }
        if (value instanceof java.util.Date date) {
            return Instant.ofEpochMilli(date.getTime());
        }
        if (value instanceof byte[] bytes) {
            return CelByteString.of(bytes);
        }
        if (value instanceof ByteBuffer buffer) {
            return CelByteString.of(Utils.toArray(buffer));
        }
        throw new DataException("The record holds a " + value.getClass().getName() + ", which is not Connect data");
    }
}
