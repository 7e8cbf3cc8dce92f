package dev.millrace.connector.csv.source.row;

import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.infer.NumberTraits;
import dev.millrace.rows.type.ValueType;
import dev.millrace.rows.value.Dates;
import dev.millrace.rows.value.NumberSymbols;
import dev.millrace.rows.value.TimeFormat;
import dev.millrace.rows.value.UsualText;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Date;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Converts the cells that are {@link UsualText} to their field's values. These need none of the checks of a {@link FieldType} or of
 * {@link FoundCells}, which read all other cells. Immutable.
 */
@SuppressWarnings("JavaUtilDate") // Connect's logical types are java.util.Date by contract.
public record UsualCells(ValueType kind, char point, int scale, ZoneOffset offset) {

    static final UsualCells NONE = new UsualCells(ValueType.STRING, '.', 0, ZoneOffset.UTC);

    /** Returns the reader for the arguments of {@link FieldType#of}, and that type's schema. */
    static UsualCells of(String type, Schema schema, @Nullable TimeFormat time, NumberSymbols symbols) {
        ZoneOffset offset = time == null ? ZoneOffset.UTC : time.offsetOfIsoTimes();
        return offset != null && type.matches(time == null ? "int32|int64|float64|decimal\\(.*" : "date|timestamp")
                ? new UsualCells(ConnectTypes.valueType(schema), symbols.decimal(), ConnectTypes.scale(schema), offset)
                : NONE;
    }

    /** Returns the value of a cell; null if that has another form. */
    @Nullable
    Object value(byte[] bytes, int start, int end) {
        if (kind == ValueType.STRING || start == end) {
            return null;
        }
        return kind == ValueType.DATE || kind == ValueType.TIMESTAMP
                ? time(bytes, start, end)
                : number(bytes, start, end);
    }

    /** Returns a whole number, the digits of a decimal, or the milliseconds of a timestamp; {@link UsualText#NONE} for any other cell or type. */
    long asLong(byte[] bytes, int start, int end) {
        if (kind == ValueType.TIMESTAMP) {
            long micros = UsualText.micros(bytes, start, end, offset);
            return micros == UsualText.NONE || micros % 1000 != 0 ? UsualText.NONE : micros / 1000;
        }
        return kind == ValueType.INT64 || kind == ValueType.INT32 || kind == ValueType.DECIMAL
                ? UsualText.digits(bytes, start, end, point, scale)
                : UsualText.NONE;
    }

    private @Nullable Object number(byte[] bytes, int start, int end) {
        BigDecimal number = UsualText.number(bytes, start, end, point);
        if (number == null) {
            return null;
        }
        if (kind == ValueType.DECIMAL) {
            return number.scale() > scale ? null : number.setScale(scale);
        }
        if (kind == ValueType.FLOAT64) {
            return end - start > NumberTraits.FLOAT64_DIGITS ? null : Double.valueOf(number.doubleValue());
        }
        if (number.scale() > 0) {
            return null;
        }
        long whole = number.longValue();
        if (kind == ValueType.INT64) {
            return whole;
        }
        return whole == (int) whole ? Integer.valueOf((int) whole) : null;
    }

    private @Nullable Date time(byte[] bytes, int start, int end) {
        if (kind == ValueType.DATE) {
            return UsualText.time(bytes, start, end) instanceof LocalDate day
                    ? new Date(day.toEpochDay() * Dates.DAY_MS)
                    : null;
        }
        long ms = asLong(bytes, start, end);
        return ms == UsualText.NONE ? null : new Date(ms);
    }
}
