package dev.millrace.connector.jdbc.duckdb;

import dev.millrace.connector.jdbc.dialect.SqlTypes;
import dev.millrace.connector.jdbc.dialect.TypeTable;
import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.ColumnType.Kind;
import dev.millrace.connector.jdbc.sql.SpecialDate;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.type.ValueType;
import dev.millrace.rows.value.TimeText;
import dev.millrace.rows.value.Times;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The types of DuckDB. A list of plain values is an array, and any other nested value travels as a JSON document. */
final class DuckDbTypes implements SqlTypes {
    static final SqlTypes INSTANCE = new DuckDbTypes();
    static final Pattern LIST = Pattern.compile("(?s)(.*)\\[\\d*]");
    private static final Pattern DOCUMENT = Pattern.compile("(?s)(STRUCT|TUPLE|MAP|UNION|VARIANT).*|.*]\\[\\d*]");
    private static final int PRECISION_MAX = 38;
    private static final int UNDECLARED_DIGITS = 20;

    private static final TypeTable TABLE = new TypeTable()
            .type("BOOLEAN", Kind.BOOLEAN, 0, "BOOLEAN", ValueType.BOOLEAN)
            .type("TINYINT", Kind.WHOLE_NUMBER, 8, "TINYINT", ValueType.INT8)
            .type("SMALLINT", Kind.WHOLE_NUMBER, 16, "SMALLINT", ValueType.INT16)
            .type("INTEGER", Kind.WHOLE_NUMBER, 32, "INTEGER", ValueType.INT32)
            .type("BIGINT", Kind.WHOLE_NUMBER, 64, "BIGINT", ValueType.INT64, ValueType.DURATION)
            .type("HUGEINT", Kind.WHOLE_NUMBER, 128)
            .type("UTINYINT", Kind.WHOLE_NUMBER, 9)
            .type("USMALLINT", Kind.WHOLE_NUMBER, 17)
            .type("UINTEGER", Kind.WHOLE_NUMBER, 33)
            .type("UBIGINT", Kind.WHOLE_NUMBER, 65)
            .type("UHUGEINT", Kind.WHOLE_NUMBER, 129)
            .type("FLOAT", Kind.FLOAT32, 0, "FLOAT", ValueType.FLOAT32)
            .type("DOUBLE", Kind.FLOAT64, 0, "DOUBLE", ValueType.FLOAT64)
            .type("DECIMAL|BIGNUM", Kind.DECIMAL, 0, "DECIMAL(38, 18)", ValueType.DECIMAL)
            .type("VARCHAR", Kind.TEXT, 0, "VARCHAR", ValueType.STRING, ValueType.UUID, ValueType.INTERVAL)
            .type("BLOB", Kind.BYTES, 0, "BLOB", ValueType.BYTES)
            .type("DATE", Kind.DATE, 0, "DATE", ValueType.DATE)
            .type("TIME", Kind.TIME, 6, "TIME", ValueType.TIME)
            .type("TIME_NS", Kind.TIME, 9)
            .type("TIME WITH .*", Kind.TIME_WITH_ZONE, 6, "TIME WITH TIME ZONE", ValueType.TIME_WITH_ZONE)
            .type("TIMESTAMP", Kind.TIMESTAMP, 6, "TIMESTAMP", ValueType.LOCAL_TIMESTAMP)
            .type("TIMESTAMP_S", Kind.TIMESTAMP, 0)
            .type("TIMESTAMP_MS", Kind.TIMESTAMP, 3)
            .type("TIMESTAMP_NS", Kind.TIMESTAMP, 9)
            .type("TIMESTAMP WITH .*", Kind.TIMESTAMP_WITH_ZONE, 6, "TIMESTAMP WITH TIME ZONE", ValueType.TIMESTAMP)
            .type("TIMESTAMPTZ_NS", Kind.TIMESTAMP_WITH_ZONE, 9)
            .type("INTERVAL", Kind.INTERVAL, 6)
            .type("ENUM.*", Kind.ENUM, 0)
            .type("JSON", Kind.JSON, 0, "JSON", ValueType.JSON, ValueType.ARRAY, ValueType.MAP, ValueType.STRUCT)
            .nearest("INTERVAL", ValueType.INTERVAL, ValueType.DURATION)
            .nearest("UUID", ValueType.UUID);

    @Override
    public TypeTable table() {
        return TABLE;
    }

    /** DuckDB reads a list of documents from one JSON array. */
    @Override
    public ColumnType existing(String declaration) {
        if (isNested(declaration) || declaration.equals("JSON[]")) {
            return ColumnType.of(isNested(declaration) ? Kind.OTHER : Kind.JSON, declaration);
        }
        Matcher list = LIST.matcher(declaration);
        return list.matches() ? ColumnType.arrayOf(existing(list.group(1)), declaration) : TABLE.existing(declaration);
    }

    /** A key can't be a list or an interval. */
    @Override
    public String declaration(Column column, List<Column> keys) {
        String usual = TABLE.declaration(column);
        LogicalType logical = ConnectTypes.logicalType(column.type());
        boolean hasNanos = logical == LogicalType.NANO_TIMESTAMP || logical == LogicalType.LOCAL_NANO_TIMESTAMP;
        return switch (column.valueType()) {
            case DECIMAL -> column.hasAnyScale() ? usual : decimal(column.declaredPrecision(), column.scale());
            case TIME -> logical == LogicalType.NANO_TIME ? "TIME_NS" : usual;
            case TIMESTAMP, LOCAL_TIMESTAMP -> hasNanos ? "TIMESTAMP_NS" : usual;
            case INTERVAL, DURATION -> column.key() && usual.equals("INTERVAL") ? "VARCHAR" : usual;
            case ARRAY -> {
                var items = new Column(column.name(), column.type().valueSchema(), false);
                String element = declaration(items, keys);
                yield column.key() || element.equals(usual) || element.endsWith("]") ? usual : element + "[]";
            }
            default -> usual;
        };
    }

    /** A decimal without a declared precision leaves room for its scale to grow. */
    private static String decimal(int declared, int scale) {
        int precision = declared == 0 ? UNDECLARED_DIGITS + scale : Math.max(declared, scale);
        return precision > PRECISION_MAX ? "VARCHAR" : "DECIMAL(" + precision + ", " + scale + ")";
    }

    @Override
    public ColumnType type(ResultSetMetaData columns, int column) throws SQLException {
        ColumnType declared = existing(columns.getColumnTypeName(column));
        ColumnType single = declared.single();
        ColumnType read =
                ColumnType.read(holdsDocuments(single) ? Kind.JSON : single.kind(), single.size(), single.scale());
        return declared.element() == null ? read : ColumnType.arrayOf(read, "");
    }

    @Override
    public @Nullable Object read(ResultSet row, int column, ColumnType type) throws SQLException {
        String text = type.isTemporal() ? row.getString(column) : null;
        return text == null ? SqlTypes.super.read(row, column, type) : time(text);
    }

    /** Reads DuckDB's text of a time. It stays text if Java has no such time, as 24:00. */
    static Object time(String text) {
        if (Times.isInfinite(text)) {
            return text.startsWith("-") ? SpecialDate.NEGATIVE_INFINITY : SpecialDate.INFINITY;
        }
        try {
            return Objects.requireNonNullElse(TimeText.parse(text.contains("BC") ? withoutEra(text) : text), text);
        } catch (ValueException | NumberFormatException e) {
            return text;
        }
    }

    private static String withoutEra(String text) {
        String year = text.split("-", 2)[0];
        return String.format(Locale.ROOT, "%+05d", 1 - Integer.parseInt(year))
                + text.substring(year.length()).replace(" (BC)", "");
    }

    /** The driver's result set of an array has no metadata. */
    @Override
    public @Nullable Object readArray(ResultSet row, int column, ColumnType type) throws SQLException {
        Array array = row.getArray(column);
        if (array == null) {
            return null;
        }
        List<@Nullable Object> list = new ArrayList<>();
        ResultSet elements = array.getResultSet();
        while (elements.next()) {
            list.add(elements.getObject(2) == null ? null : read(elements, 2, type));
        }
        return list.stream().allMatch(each -> each == null || type.holds(each)) ? list : row.getString(column);
    }

    @Override
    public boolean holdsDocuments(ColumnType column) {
        return column.kind() == Kind.JSON || isNested(column.name());
    }

    static boolean isNested(String type) {
        return DOCUMENT.matcher(type).matches();
    }

    @Override
    public boolean trimsDecimalText(ColumnType column) {
        return true;
    }

    @Override
    public boolean keepsNegativeZero() {
        return true;
    }

    @Override
    public Object driverValue(ColumnType column, Object value) throws ValueException {
        return DuckDbValues.of(column, value);
    }

    @Override
    public @Nullable Object parameter(@Nullable Object value) {
        return value == null || value instanceof byte[] ? value : DuckDbValues.text(value);
    }

    @Override
    public String literal(Object value) {
        return SqlTypes.super.literal(DuckDbValues.text(value));
    }
}
