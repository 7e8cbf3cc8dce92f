package dev.millrace.connector.excel.table;

import dev.millrace.connector.excel.workbook.BadCell;
import dev.millrace.connector.excel.workbook.NumberFormat;
import dev.millrace.connector.excel.workbook.SheetRow;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.document.DeclaredType;
import dev.millrace.rows.infer.FoundType;
import dev.millrace.rows.type.ValueType;
import dev.millrace.rows.value.NumberSymbols;
import dev.millrace.rows.value.Numbers;
import dev.millrace.rows.value.TimeFormat;
import dev.millrace.rows.value.WrittenTime;
import java.math.MathContext;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/** A column of a sheet's table, which converts its cells exactly. Immutable. */
public final class Column {

    private static final MathContext SHOWN_DIGITS = new MathContext(15);

    /** Counts from 0 for the sheet's column A. */
    public final int index;

    public final String name;

    /** The type of its cells, which a declared type overrules. */
    final ColumnType found;

    private final @Nullable DeclaredType declared;
    private final FoundType notation;
    private final DeclaredType type;
    private final ValueType valueType;
    private final NumberSymbols numbers;
    private final @Nullable TimeFormat times;

    /** @param notation that of the cells with text */
    Column(int index, String name, ColumnType found, @Nullable DeclaredType declared, FoundType notation) {
        this.index = index;
        this.name = name;
        this.found = found;
        this.declared = declared;
        this.notation = notation;
        this.type = declared == null ? new DeclaredType(found.schema(), null) : declared;
        this.valueType = ConnectTypes.valueType(type.schema());
        String format = notation.format();
        boolean hasDates = ColumnType.ofText(notation).family.equals(ColumnType.DATE.family);
        this.numbers = notation.isNumber() && format != null ? NumberSymbols.of(format) : NumberSymbols.PLAIN;
        this.times = hasDates ? TimeFormat.of(format == null ? TimeFormat.ISO_8601 : format, ZoneOffset.UTC) : null;
    }

    /** Returns this column with an earlier type, if that holds its values. Text is not kept, since it may have come from one mistyped cell. */
    Column keeping(ColumnType earlier) {
        boolean isKept = found == ColumnType.NONE || found.family.equals(earlier.family);
        return isKept ? new Column(index, name, found.join(earlier), declared, notation) : this;
    }

    boolean isUntyped() {
        return declared == null && found == ColumnType.NONE;
    }

    Schema schema() {
        return type.schema();
    }

    /** Returns the row's cell as a value of Connect. */
    public @Nullable Object valueIn(SheetRow row) throws ValueException {
        Object value = row.get(index);
        if (value instanceof BadCell bad) {
            throw new ValueException(bad.reason());
        } else if (value instanceof String text && valueType != ValueType.STRING) {
            return text.isBlank() ? null : ofText(text.strip());
        } else if (value instanceof Number number && declared != null) {
            return ofNumber(number, row);
        } else if (value instanceof LocalTime time && valueType == ValueType.DURATION) {
            return ConnectValues.toConnect(schema(), Duration.ofNanos(time.toNanoOfDay()));
        }
        return ConnectValues.toConnect(schema(), value);
    }

    /** Converts a number to a declared type. Formulas give 19.9 * 3 as 59.699999999999996, which Excel counts as 59.7. */
    private @Nullable Object ofNumber(Number number, SheetRow row) throws ValueException {
        if (type.time() != null) {
            return type.convert(number);
        }
        Object meant = switch (valueType) {
            case DATE, TIMESTAMP, LOCAL_TIMESTAMP -> row.epoch().read(number.doubleValue(), NumberFormat.TIMESTAMP);
            case TIME -> row.epoch().read(number.doubleValue(), NumberFormat.TIME);
            case DURATION -> row.epoch().read(number.doubleValue(), NumberFormat.DURATION);
            case FLOAT64, STRING -> number;
            default ->
                number instanceof Double
                        ? Numbers.toDecimal(number).round(SHOWN_DIGITS).stripTrailingZeros()
                        : number;
        };
        if (meant instanceof BadCell bad) {
            throw new ValueException(bad.reason());
        }
        return ConnectValues.toConnect(schema(), meant);
    }

    private @Nullable Object ofText(String text) throws ValueException {
        if (type.time() == null && times != null) {
            WrittenTime time = times.read(text);
            if (time.zone() != null && valueType != ValueType.TIMESTAMP) {
                throw new ValueException("has a time zone, unlike its column");
            }
            return ConnectValues.toConnect(schema(), time.zone() == null ? time.local() : times.instant(time));
        }
        try {
            return type.convert(type.time() == null && valueType.isNumber() ? numbers.plain(text) : text);
        } catch (NumberFormatException e) {
            throw new ValueException("is no number");
        }
    }
}
