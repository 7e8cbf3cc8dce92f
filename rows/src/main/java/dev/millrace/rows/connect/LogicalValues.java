package dev.millrace.rows.connect;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.value.Dates;
import dev.millrace.rows.value.Numbers;
import java.math.BigDecimal;
import java.util.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** Converts the values of logical types, of which Connect holds some in other classes than their carriers'. */
@SuppressWarnings("JavaUtilDate") // Connect's class for dates and times.
final class LogicalValues {

    private LogicalValues() {}

    static Object toJava(LogicalType type, Object value) throws ValueException {
        if (value instanceof Date date && type.isCount()) {
            return type.toJava(
                    switch (type) {
                        case CONNECT_DATE -> Math.floorDiv(date.getTime(), Dates.DAY_MS);
                        case CONNECT_TIME -> Math.floorMod(date.getTime(), Dates.DAY_MS);
                        default -> date.getTime();
                    });
        }
        return value instanceof Struct struct && type == LogicalType.VARIABLE_SCALE_DECIMAL
                ? LogicalType.ofFields(part(struct, LogicalType.SCALE), part(struct, LogicalType.DIGITS))
                : type.toJava(value);
    }

    static Object toConnect(LogicalType type, Schema schema, Object value) throws ValueException {
        return switch (type) {
            case CONNECT_DECIMAL ->
                Numbers.toDecimal(value, Integer.parseInt(schema.parameters().get(Decimal.SCALE_FIELD)));
            case CONNECT_DATE -> Dates.ofEpochDay((Integer) type.toCarrier(value));
            case CONNECT_TIME, CONNECT_TIMESTAMP -> new Date(((Number) type.toCarrier(value)).longValue());
            case VARIABLE_SCALE_DECIMAL -> struct(schema, Numbers.toDecimal(value));
            case INTERVAL, JSON, UUID -> ConnectValues.toText(value);
            default -> type.toCarrier(value);
        };
    }

    private static @Nullable Object part(Struct struct, String name) {
        Field field = struct.schema().field(name);
        return field == null ? null : struct.get(field);
    }

    private static Struct struct(Schema schema, BigDecimal decimal) {
        return new Struct(schema)
                .put(LogicalType.SCALE, decimal.scale())
                .put(LogicalType.DIGITS, decimal.unscaledValue().toByteArray());
    }
}
