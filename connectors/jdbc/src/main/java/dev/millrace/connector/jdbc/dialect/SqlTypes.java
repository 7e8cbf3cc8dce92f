package dev.millrace.connector.jdbc.dialect;

import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.ColumnType.Kind;
import dev.millrace.rows.ValueException;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The column types of one kind of database: their declarations, and the values that its driver gives and takes for them. */
public interface SqlTypes {

    TypeTable table();

    /** Returns the type of an existing column from its declaration in {@link Engine#columnsQuery}. */
    default ColumnType existing(String declaration) {
        return table().existing(declaration);
    }

    /**
     * Returns the type of a new column.
     *
     * @param keys the columns of the table's primary key
     */
    default String declaration(Column column, List<Column> keys) {
        return table().declaration(column);
    }

    /** Returns the type of the values in a result's column. A driver may fail at the sizes of other types than decimals. */
    default ColumnType type(ResultSetMetaData columns, int column) throws SQLException {
        ColumnType type = table().read(columns.getColumnTypeName(column), 0, 0);
        return type.kind() == Kind.DECIMAL && type.size() == 0
                ? ColumnType.read(Kind.DECIMAL, columns.getPrecision(column), columns.getScale(column))
                : type;
    }

    /** Reads a value. It is of another kind if the column's kind can't hold it, such as the decimal NaN. */
    default @Nullable Object read(ResultSet row, int column, ColumnType type) throws SQLException {
        Kind kind = type.kind();
        Object value = switch (kind) {
            case BOOLEAN -> row.getBoolean(column);
            case WHOLE_NUMBER ->
                switch (type.size()) {
                    case Byte.SIZE -> row.getByte(column);
                    case Short.SIZE -> row.getShort(column);
                    case Integer.SIZE -> row.getInt(column);
                    default -> row.getLong(column);
                };
            case FLOAT32 -> row.getFloat(column);
            case FLOAT64 -> row.getDouble(column);
            case DECIMAL -> decimal(row.getString(column));
            case ARRAY -> readArray(row, column, type.single());
            case BYTES -> row.getBytes(column);
            case DATE, TIME, TIME_WITH_ZONE, TIMESTAMP, TIMESTAMP_WITH_ZONE -> row.getObject(column, type.javaClass());
            default -> row.getString(column);
        };
        return row.wasNull() ? null : value;
    }

    /** Returns whether {@link #driverValue} keeps numbers, booleans, bytes, dates, timestamps and text without NUL as they are, in columns of their kind. */
    default boolean keepsPlainValues() {
        return false;
    }

    private static @Nullable Object decimal(@Nullable String text) {
        return text == null ? null : LooseValues.decimal(text);
    }

    /** Takes the type of the elements. Returns a list; a {@link Matrix} for several dimensions; or the database's text if an element has another type. */
    default @Nullable Object readArray(ResultSet row, int column, ColumnType type) throws SQLException {
        Array array = row.getArray(column);
        if (array == null) {
            return null;
        }
        int valueColumn = 2;
        try (ResultSet elements = array.getResultSet()) {
            boolean isNested = elements.getMetaData().getColumnType(valueColumn) == Types.ARRAY;
            List<@Nullable Object> list = new ArrayList<>();
            while (elements.next()) {
                Object element = isNested ? readArray(elements, valueColumn, type) : read(elements, valueColumn, type);
                if (element != null && (isNested ? element instanceof String : !type.holds(element))) {
                    return row.getString(column);
                }
                list.add(element instanceof Matrix inner ? inner.rows() : element);
            }
            return isNested ? new Matrix(list) : list;
        }
    }

    /** Returns a value of the database's log as {@link #read} would. */
    default @Nullable Object decoded(@Nullable Object value, ColumnType type) {
        return value;
    }

    /** Reads a value for a copy that mixes types too. It has its column's type only if the sink stores that in the same form. */
    default @Nullable Object readAsStored(ResultSet row, int column, ColumnType type) throws SQLException {
        return read(row, column, type);
    }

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

    /** Returns whether a text column gets decimals of any scale without trailing zeros, so that 2.50 finds its row after its column has become text. */
    default boolean trimsDecimalText(ColumnType column) {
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
