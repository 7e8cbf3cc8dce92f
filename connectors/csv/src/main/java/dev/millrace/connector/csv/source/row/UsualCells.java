package dev.millrace.connector.csv.source.row;

import dev.millrace.connector.storage.text.NumberSymbols;
import dev.millrace.connector.storage.text.TimeFormat;
import dev.millrace.rows.value.Dates;
import dev.millrace.rows.value.UsualText;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Converts the cells that are {@link UsualText} to their field's values. These need none of the checks of a {@link FieldType} or a
 * {@link FoundType}, which read all other cells. Immutable.
 */
@SuppressWarnings("JavaUtilDate") // Connect's logical types are java.util.Date by contract.
public final class UsualCells {

    static final UsualCells NONE = new UsualCells(Kind.NONE, '.', 0, ZoneOffset.UTC);

    private static final int NANOS_PER_MS = 1_000_000;

    private enum Kind {
        NONE,
        INT32,
        INT64,
        FLOAT64,
        DECIMAL,
        DATE,
        TIMESTAMP
    }

    private final Kind kind;
    private final char point;
    private final int scale;
    private final ZoneOffset offset;

    private UsualCells(Kind kind, char point, int scale, ZoneOffset offset) {
        this.kind = kind;
        this.point = point;
        this.scale = scale;
        this.offset = offset;
    }

    /** Returns the reader for the arguments of {@link FieldType#of}, and that type's schema. */
    static UsualCells of(String type, Schema schema, @Nullable TimeFormat time, NumberSymbols symbols) {
        if (time != null) {
            ZoneOffset offset = time.offsetOfIsoTimes();
            Kind kind = type.equals("date") ? Kind.DATE : type.equals("timestamp") ? Kind.TIMESTAMP : Kind.NONE;
            return offset == null ? NONE : new UsualCells(kind, '.', 0, offset);
        }
        if (Decimal.LOGICAL_NAME.equals(schema.name())) {
            int scale = Integer.parseInt(schema.parameters().get(Decimal.SCALE_FIELD));
            return new UsualCells(Kind.DECIMAL, symbols.decimal(), scale, ZoneOffset.UTC);
        }
        Kind kind =
                switch (type) {
                    case "int32" -> Kind.INT32;
                    case "int64" -> Kind.INT64;
                    case "float64" -> Kind.FLOAT64;
                    default -> Kind.NONE;
                };
        return new UsualCells(kind, symbols.decimal(), 0, ZoneOffset.UTC);
    }

    /** Returns the value of a cell; null if that has another form. */
    @Nullable
    Object value(byte[] bytes, int start, int end) {
        if (kind == Kind.NONE || start == end) {
            return null;
        }
        return kind == Kind.DATE || kind == Kind.TIMESTAMP ? time(bytes, start, end) : number(bytes, start, end);
    }

    private @Nullable Object number(byte[] bytes, int start, int end) {
        BigDecimal number = UsualText.number(bytes, start, end, point);
        if (number == null) {
            return null;
        }
        if (kind == Kind.DECIMAL) {
            return number.scale() > scale ? null : number.setScale(scale);
        }
        if (kind == Kind.FLOAT64) {
            return end - start > FoundType.DOUBLE_DIGITS ? null : Double.valueOf(number.doubleValue());
        }
        if (number.scale() > 0) {
            return null;
        }
        long whole = number.longValue();
        if (kind == Kind.INT64) {
            return whole;
        }
        return whole == (int) whole ? Integer.valueOf((int) whole) : null;
    }

    private @Nullable Date time(byte[] bytes, int start, int end) {
        Temporal time = UsualText.time(bytes, start, end);
        if (kind == Kind.DATE) {
            return time instanceof LocalDate day ? new Date(day.toEpochDay() * Dates.DAY_MS) : null;
        }
        if (time instanceof LocalDateTime local) {
            return moment(local, offset);
        }
        return time instanceof OffsetDateTime zoned ? moment(zoned.toLocalDateTime(), zoned.getOffset()) : null;
    }

    private static @Nullable Date moment(LocalDateTime local, ZoneOffset offset) {
        int nanos = local.get(ChronoField.NANO_OF_SECOND);
        return nanos % NANOS_PER_MS == 0 ? new Date(local.toEpochSecond(offset) * 1000 + nanos / NANOS_PER_MS) : null;
    }
}
