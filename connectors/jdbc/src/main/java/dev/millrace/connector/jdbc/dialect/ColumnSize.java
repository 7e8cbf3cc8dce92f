package dev.millrace.connector.jdbc.dialect;

import dev.millrace.connector.jdbc.sql.ColumnType;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;

/**
 * The memory that a column's values need.
 *
 * @param bytesMax by the column's type
 * @param sql measures one value, in bytes or characters
 */
public record ColumnSize(long bytesMax, String sql) {

    /** Of a number, a time or another short value, with the driver's objects for it. */
    public static final int SHORT_BYTES = 48;

    public static final long UNLIMITED = Integer.MAX_VALUE;

    /** An element of an array becomes several objects, however short its text is. */
    public static final int ELEMENT_BYTES = 128;

    private static final int CHARACTER_BYTES_MAX = 4;

    /** Returns the limit that the declared length or precision sets. */
    public static long declaredBytes(ResultSetMetaData columns, int column, ColumnType type) throws SQLException {
        int length = columns.getPrecision(column);
        long bytes = switch (type.kind()) {
            case TEXT, JSON -> length > 0 ? (long) length * CHARACTER_BYTES_MAX : UNLIMITED;
            case BYTES -> length > 0 ? length : UNLIMITED;
            case DECIMAL -> type.size() > 0 ? type.size() : UNLIMITED;
            default -> 0;
        };
        return type.element() != null ? UNLIMITED : SHORT_BYTES + bytes;
    }
}
