package dev.millrace.connector.jdbc.dialect;

import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.rows.ValueException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The column types of one kind of database: their declarations, and the values that its driver takes for them. */
public interface SqlTypes {

    /** Returns the type of an existing column from its declaration in {@link Dialect#columnsQuery}. */
    ColumnType existing(String declaration);

    /**
     * Returns the type of a new column.
     *
     * @param keys the columns of the table's primary key
     */
    String declaration(Column column, List<Column> keys);

    /** Returns whether a column holds a value unchanged that the column's kind would convert or refuse. */
    default boolean takes(ColumnType column, Object value) {
        return false;
    }

    /** Returns a duration of SQL in the form for a column of intervals. */
    default Object interval(Duration length) {
        return length;
    }

    /** Returns whether a column holds structs, maps and lists as JSON documents. */
    default boolean holdsDocuments(ColumnType column) {
        return column.kind() == ColumnType.Kind.JSON;
    }

    /** Returns whether a JSON column would change a number of this document. */
    default boolean roundsNumbersIn(String document) {
        return false;
    }

    default boolean keepsNegativeZero() {
        return false;
    }

    /** How a database takes the text of a date or timestamp that is not in the form of ISO 8601. */
    enum OtherTimeText {
        /** Read as a time of {@code db.timezone}, unless it names a zone. */
        LOCAL,
        UTC,
        STORED_UNREAD
    }

    default OtherTimeText otherTimeText() {
        return OtherTimeText.LOCAL;
    }

    /**
     * Returns the driver's form of a value of the column's kind: a number, a boolean, text, bytes, a class of
     * {@code java.time}, or a list of the driver's values. Documents and bits are text.
     *
     * @throws ValueException when the database would change it
     */
    Object driverValue(ColumnType column, Object value) throws ValueException;

    /** Returns a {@link #driverValue} as a statement's parameter. */
    default @Nullable Object parameter(@Nullable Object value) {
        return value;
    }

    /** Returns the SQL for a column's default value: a number, a boolean, text or bytes. */
    default String literal(Object value) {
        if (value instanceof byte[] bytes) {
            return "X'" + HexFormat.of().formatHex(bytes) + "'";
        }
        return value instanceof Number || value instanceof Boolean
                ? value.toString()
                : "'" + value.toString().replace("'", "''") + "'";
    }
}
