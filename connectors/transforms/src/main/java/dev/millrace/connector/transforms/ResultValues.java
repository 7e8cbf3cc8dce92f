package dev.millrace.connector.transforms;

import dev.cel.common.values.CelByteString;
import dev.cel.common.values.NullValue;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.type.ValueType;
import dev.millrace.rows.value.Numbers;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts the results of an assignment to Connect data. A result that a float, a decimal's scale or one of Connect's times holds
 * only in part is rounded with a warning; any other loss fails the record. One thread only.
 */
final class ResultValues {

    private static final Logger LOG = LoggerFactory.getLogger(ResultValues.class);

    private final RecordPath target;
    private final Set<String> warned = new HashSet<>();

    ResultValues(RecordPath target) {
        this.target = target;
    }

    /** Converts a result to a schema's type, or to its own type without a schema. */
    @Nullable
    Object of(Object result, @Nullable Schema schema) {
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

    private @Nullable Object scalar(Object result, Schema schema) {
        try {
            if ((result instanceof Instant || result instanceof Duration) && ResultSchemas.isTime(schema)) {
                return ConnectValues.toConnect(
                        schema, result instanceof Instant instant ? time(instant, schema) : result);
            }
        } catch (ValueException e) {
            throw new DataException("the result " + e.reason() + ": declare another type", e);
        }
        String wanted = ResultSchemas.kind(schema);
        String actual = ResultSchemas.kind(ResultSchemas.of(result, null));
        if (!wanted.equals(actual)
                && !(ResultSchemas.NUMBERS.contains(wanted) && ResultSchemas.NUMBERS.contains(actual))) {
            throw new DataException(
                    "the result has type " + actual + " instead of " + wanted + ": convert it in the expression");
        }
        if (result instanceof CelByteString bytes) {
            return bytes.toByteArray();
        }
        if (!ResultSchemas.NUMBERS.contains(wanted)) {
            return result;
        }
        try {
            return number(result instanceof DecimalValue decimal ? decimal.number() : (Number) result, schema);
        } catch (ValueException e) {
            throw new DataException(
                    "the result does not fit "
                            + (wanted.equals("decimal") ? wanted : schema.type().getName()) + ", as it " + e.reason()
                            + ": declare another type",
                    e);
        }
    }

    /** Returns the part of a timestamp that a schema takes. */
    private Object time(Instant instant, Schema schema) {
        LogicalType type = ConnectTypes.logicalType(schema);
        LocalDateTime time = LocalDateTime.ofInstant(instant, ZoneOffset.UTC);
        if (type == LogicalType.CONNECT_DATE) {
            if (!time.toLocalTime().equals(LocalTime.MIDNIGHT)) {
                warnOnce("loses its time of day: declare timestamp, or drop it with startOfDay(x)");
            }
            return time.toLocalDate();
        }
        if (type == LogicalType.CONNECT_TIMESTAMP || type == LogicalType.CONNECT_TIME) {
            time = time.truncatedTo(ChronoUnit.MILLIS);
            // A record's own timestamp has no finer type.
            if (!time.toInstant(ZoneOffset.UTC).equals(instant)
                    && !target.root().equals("timestamp")) {
                onRounded(
                        "is cut to milliseconds: declare timestamp(6) or time(6), or cut it with fromMillis(toMillis(x))");
            }
        }
        boolean hasDate = !time.toLocalDate().equals(LocalDate.EPOCH);
        if (type == LogicalType.CONNECT_TIME && hasDate) {
            warnOnce("loses its date: declare timestamp, or drop it with timeOfDay(x)");
            return time.toLocalTime();
        }
        return ConnectTypes.valueType(schema) == ValueType.TIME && !hasDate ? time.toLocalTime() : time;
    }

    private @Nullable Object number(Number number, Schema schema) throws ValueException {
        return switch (schema.type()) {
            case INT8 -> Byte.valueOf(Numbers.toInt8(number));
            case INT16 -> Short.valueOf(Numbers.toInt16(number));
            case INT32 -> Integer.valueOf(Numbers.toInt32(number));
            case INT64 -> Long.valueOf(Numbers.toInt64(number));
            case FLOAT32, FLOAT64 -> floating(number, schema);
            default -> ConnectValues.toConnect(schema, decimal(number, schema));
        };
    }

    private @Nullable Object floating(Number number, Schema schema) throws ValueException {
        try {
            return ConnectValues.toConnect(schema, number);
        } catch (ValueException e) {
            boolean isSingle = schema.type() == Schema.Type.FLOAT32;
            Number nearest =
                    isSingle ? (Number) Float.valueOf(number.toString()) : (Number) Double.valueOf(number.toString());
            if (nearest.doubleValue() == 0 || Double.isInfinite(nearest.doubleValue())) {
                throw e;
            }
            onRounded(
                    isSingle
                            ? "is rounded to float32: declare float64 or decimal"
                            : "is rounded to float64: declare decimal, or round it with double(x)");
            return nearest;
        }
    }

    private BigDecimal decimal(Number number, Schema schema) throws ValueException {
        BigDecimal exact = Numbers.toDecimal(number);
        Integer scale = ResultSchemas.scale(schema);
        BigDecimal rounded = scale == null ? exact : exact.setScale(scale, RoundingMode.HALF_UP);
        if (rounded.compareTo(exact) != 0) {
            onRounded("is rounded to the scale of its type: declare a larger one, or round it with decimal(x, SCALE)");
        }
        return rounded;
    }

    /** Rounding could make different keys equal. */
    private void onRounded(String loss) {
        if (target.root().equals("key")) {
            throw new DataException("a key must be exact, and this one " + loss);
        }
        warnOnce(loss);
    }

    private void warnOnce(String loss) {
        if (warned.add(loss)) {
            LOG.warn("The result for {} {}", target, loss);
        }
    }
}
