package dev.millrace.connector.jdbc.sink.row.value;

import dev.millrace.connector.jdbc.dialect.SqlTypes;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.ColumnType.Kind;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.contract.batch.ColumnVector;
import dev.millrace.rows.contract.batch.VectorType;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.value.Dates;
import dev.millrace.rows.value.Unicode;
import dev.millrace.rows.value.UsualText;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Converts all values of a column at once, as a vector, without creating an object for each value. It serves databases whose drivers
 * {@linkplain SqlTypes#keepsPlainValues take plain values as they are}. It converts a vector if the values need no change, or just have to be parsed from text.
 * {@link ColumnValues} converts the values of all other vectors one by one.
 */
public final class PlainVectors {

    private static final int MICRO_DIGITS = 6;
    private static final long FIRST_DAY = LocalDate.of(1, 1, 1).toEpochDay();
    private static final long LAST_DAY = LocalDate.of(9999, 12, 31).toEpochDay();

    private final boolean isUtc;

    public PlainVectors(ZoneId zone, ZoneId dateZone) {
        isUtc = zone.normalized().equals(ZoneOffset.UTC)
                && dateZone.normalized().equals(ZoneOffset.UTC);
    }

    /** Returns the vector for a {@link FittedColumn.Primitive}; null if the values must be converted one by one. */
    public @Nullable ColumnVector fit(ColumnValues.Fitting fitting, ColumnVector given, int rows, boolean isKey) {
        ColumnType column = fitting.column();
        LogicalType logical = ConnectTypes.logicalType(fitting.schema());
        VectorType type = given.type();
        if (column.isDated()) {
            return isUtc ? times(column, logical, given, rows) : null;
        } else if (logical != null && type != VectorType.DECIMAL) {
            return null;
        } else if (column.kind() == Kind.DECIMAL) {
            return decimals(column, given, rows, isKey);
        } else if (column.kind() == Kind.WHOLE_NUMBER && type == VectorType.STRING) {
            return parsed(given, rows, VectorType.INT64, 0);
        }
        boolean isUnchanged = switch (type) {
            case BOOLEAN -> column.kind() == Kind.BOOLEAN;
            case INT8, INT16, INT32, INT64 -> column.kind() == Kind.WHOLE_NUMBER;
            case FLOAT32 -> column.kind() == Kind.FLOAT32;
            case FLOAT64 -> column.kind() == Kind.FLOAT64;
            case BYTES -> column.kind() == Kind.BYTES;
            case STRING -> column.isText() && holdsTexts(column, given, rows);
            default -> false;
        };
        return isUnchanged ? given : null;
    }

    /** Returns a vector of decimals that fit the column, or null. Keys are not parsed from text here, since "1.0" and "1.00" would become one key. */
    private static @Nullable ColumnVector decimals(ColumnType column, ColumnVector given, int rows, boolean isKey) {
        boolean isFixed = column.scale() != ColumnType.ANY_SCALE;
        ColumnVector numbers = given.type() == VectorType.STRING && isFixed && !isKey
                ? parsed(given, rows, VectorType.DECIMAL, column.scale())
                : given;
        return numbers != null
                        && numbers.type() == VectorType.DECIMAL
                        && (!isFixed || numbers.scale() == column.scale())
                        && (column.size() == 0 || numbers.fitsPrecision(rows, column.size()))
                ? numbers
                : null;
    }

    private static @Nullable ColumnVector parsed(ColumnVector texts, int rows, VectorType type, int scale) {
        return map(
                texts,
                rows,
                new ColumnVector(type, scale, rows),
                row -> UsualText.digits(
                        texts.bytes(), texts.start(row), texts.start(row) + texts.length(row), '.', scale));
    }

    private static boolean holdsTexts(ColumnType column, ColumnVector texts, int rows) {
        byte[] bytes = texts.bytes();
        int lastEnd = 0;
        for (int row = 0; row < rows; row++) {
            int start = texts.start(row);
            int end = start + texts.length(row);
            lastEnd = Math.max(lastEnd, end);
            boolean isPadded = column.kind() == Kind.PADDED_TEXT && end > start && bytes[end - 1] == ' ';
            if ((column.size() > 0 && end - start > column.size())
                    || (isPadded && (end - start < column.size() || !Unicode.isAscii(bytes, start, end)))) {
                return false;
            }
        }
        // Looks for NUL. String.indexOf uses vector instructions, so it is faster than a loop over the bytes.
        return new String(bytes, 0, lastEnd, StandardCharsets.ISO_8859_1).indexOf(0) < 0;
    }

    private static @Nullable ColumnVector times(
            ColumnType column, @Nullable LogicalType logical, ColumnVector given, int rows) {
        if (column.kind() == Kind.DATE) {
            return (logical == LogicalType.CONNECT_DATE || logical == LogicalType.DATE)
                            && !given.type().hasBytes()
                            && given.isWithin(rows, FIRST_DAY, LAST_DAY)
                    ? given
                    : null;
        }
        long firstMs = FIRST_DAY * Dates.DAY_MS;
        long lastMs = LAST_DAY * Dates.DAY_MS;
        IntToLongFunction micros;
        if (given.type() == VectorType.TIMESTAMP && given.isWithin(rows, firstMs, lastMs)) {
            micros = row -> 1000 * given.getLong(row);
        } else if (given.type() == VectorType.STRING
                && (logical == null
                        || logical == LogicalType.ZONED_TIMESTAMP
                        || logical == LogicalType.ISO_TIMESTAMP)) {
            micros = row -> UsualText.micros(
                    given.bytes(), given.start(row), given.start(row) + given.length(row), ZoneOffset.UTC);
        } else {
            return null;
        }
        ColumnVector moments = column.scale() < MICRO_DIGITS
                ? null
                : map(given, rows, new ColumnVector(VectorType.INT64, 0, rows), micros);
        return moments != null && moments.isWithin(rows, 1000 * firstMs, 1000 * lastMs) ? moments : null;
    }

    /**
     * Fills {@code results} with the function's result for each row that is not null, and returns it. Returns null if the function returns
     * {@link UsualText#NONE} for any row.
     */
    private static @Nullable ColumnVector map(
            ColumnVector given, int rows, ColumnVector results, IntToLongFunction function) {
        for (int row = 0; row < rows; row++) {
            if (given.isNull(row)) {
                results.setNull(row);
                continue;
            }
            long result = function.applyAsLong(row);
            if (result == UsualText.NONE) {
                return null;
            }
            results.setLong(row, result);
        }
        return results;
    }
}
