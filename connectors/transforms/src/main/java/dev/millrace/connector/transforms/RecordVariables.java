package dev.millrace.connector.transforms;

import dev.cel.common.values.CelByteString;
import dev.cel.common.values.NullValue;
import dev.cel.runtime.CelVariableResolver;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.connector.ConnectRecord;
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
        return switch (name) {
            case "key" -> toCel(record.key());
            case "value" -> toCel(record.value());
            case "topic" -> toCel(record.topic());
            case "partition" -> toCel(record.kafkaPartition());
            case "timestamp" ->
                record.timestamp() == null ? NullValue.NULL_VALUE : Instant.ofEpochMilli(record.timestamp());
            case "headers" -> {
                Map<String, Object> headers = new LinkedHashMap<>();
                record.headers().forEach(header -> headers.put(header.key(), toCel(header.value())));
                yield headers;
            }
            default -> null;
        };
    }

    private static Object toCel(@Nullable Object value) {
        if (value == null) {
            return NullValue.NULL_VALUE;
        }
        if (value instanceof Struct struct) {
            Map<String, Object> fields = new LinkedHashMap<>();
            struct.schema().fields().forEach(field -> fields.put(field.name(), toCel(Fields.value(struct, field))));
            return fields;
        }
        if (value instanceof Map<?, ?> map) {
            Map<Object, Object> entries = new LinkedHashMap<>();
            map.forEach((key, item) -> entries.put(toCel(key), toCel(item)));
            return entries;
        }
        return value instanceof List<?> list
                ? list.stream().map(RecordVariables::toCel).toList()
                : scalar(value);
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
