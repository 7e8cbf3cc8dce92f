package dev.millrace.connector.jdbc.dialect;

import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.rows.ValueException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The column types of one kind of database: their declarations, and the values that its driver takes for them. */
public interface SqlTypes {

    /** Returns the type of an existing column from its declaration in {@link Engine#columnsQuery}. */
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

    /** Returns the text that an enum will hold for a label; null if a cast tells it. */
    default @Nullable String storedLabel(ColumnType type, String text) {
        return null;
    }

    /** Returns a parameter that finds exactly the value whose text a query has returned. */
    default Object ofText(ColumnType column, String text) {
        return text;
    }

    /** Returns whether the driver reports any column as JDBC's NUMERIC, the only type that Confluent's source maps. */
    default boolean hasNumeric() {
        return true;
    }

    /** Returns whether a column holds only values of its declared type. */
    default boolean enforcesTypes() {
        return true;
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
