package dev.millrace.connector.jdbc.source.row;

import dev.millrace.connector.jdbc.dialect.SourceDialect;
import dev.millrace.connector.jdbc.dialect.ValueKind;
import dev.millrace.connector.jdbc.sql.SqlText;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import org.jspecify.annotations.Nullable;

/** Reads the values of SQLite for a copy in SQLite. A value has its column's type only if the sink stores that in the same form. */
final class StoredValues {

    private StoredValues() {}

    static @Nullable Object read(SourceDialect dialect, ResultSet row, int column, ValueKind kind) throws SQLException {
        Object stored = row.getObject(column);
        Object value = dialect.read(row, column, kind);
        if (value == null || value instanceof byte[] || value instanceof Boolean || isStoredAs(value, kind, stored)) {
            return value;
        }
        return stored instanceof Integer number ? (Object) number.longValue() : stored;
    }

    private static boolean isStoredAs(Object value, ValueKind kind, Object stored) {
        if (value instanceof BigDecimal) {
            // The sink stores a whole decimal as an integer.
            return stored instanceof Double real ? real != Math.rint(real) : stored instanceof Number;
        }
        if (value instanceof LocalDateTime time) {
            return kind == ValueKind.TIMESTAMP && SqlText.of(time).equals(stored);
        }
        return (value instanceof LocalDate || value instanceof LocalTime)
                && value.toString().equals(stored);
    }
}
