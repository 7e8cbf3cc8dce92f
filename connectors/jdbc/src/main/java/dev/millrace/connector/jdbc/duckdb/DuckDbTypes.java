package dev.millrace.connector.jdbc.duckdb;

import dev.millrace.connector.jdbc.dialect.SqlTypes;
import dev.millrace.connector.jdbc.dialect.TypeTable;
import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.ColumnType.Kind;
import dev.millrace.connector.jdbc.sql.SpecialDate;
import dev.millrace.connector.jdbc.sql.SqlText;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.type.ValueType;
import dev.millrace.rows.value.Numbers;
import dev.millrace.rows.value.TimeText;
import dev.millrace.rows.value.Times;
import dev.millrace.rows.value.Unicode;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.Array;
import java.sql.Blob;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HexFormat;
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
    private static final Pattern ISO_INTERVAL = Pattern.compile("P([-\\d.YMWD]*)T?([-\\d.HMS]*)");
    private static final int PRECISION_MAX = 38;
    private static final int UNDECLARED_DIGITS = 20;

    private static final TypeTable TABLE = TypeTable.standard()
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
        String iso = text;
        if (text.contains("BC") && text.matches("\\d{1,9}-.*")) {
            String[] date = text.replace(" (BC)", "").split("-", 2);
            iso = String.format(Locale.ROOT, "%+05d-%s", 1 - Integer.parseInt(date[0]), date[1]);
        }
        return Objects.requireNonNullElse(TimeText.parseIfValid(iso), text);
    }

    /** The driver's result set of an array has no metadata, and reads neither bytes nor null numbers. */
    @Override
    public @Nullable Object readArray(ResultSet row, int column, ColumnType type) throws SQLException {
        if (!(row.getObject(column) instanceof Array array)) {
            return null;
        }
        List<@Nullable Object> list = new ArrayList<>();
        for (ResultSet elements = array.getResultSet(); elements.next(); ) {
            Object element = elements.getObject(2);
            Object plain = element instanceof Blob blob ? blob.getBytes(1, (int) blob.length()) : element;
            list.add(element instanceof String || type.kind() == Kind.JSON ? read(elements, 2, type) : plain);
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

    /** Returns whether the values of a type pass the driver as text. */
    static boolean isText(ColumnType type) {
        return switch (type.kind()) {
            case BOOLEAN, FLOAT32, FLOAT64, BYTES -> false;
            case WHOLE_NUMBER -> type.size() > Long.SIZE;
            default -> true;
        };
    }

    @Override
    public boolean keepsPlainValues() {
        return true;
    }

    /** Refuses the values that DuckDB's casts would round or guess without an error. */
    @Override
    public Object driverValue(ColumnType column, Object value) throws ValueException {
        if (value instanceof String text) {
            return checked(column, Unicode.require(text));
        }
        if (value instanceof byte[] bytes && column.isText()) {
            return new String(bytes, StandardCharsets.UTF_8);
        }
        if (value instanceof BigDecimal && !isText(column)) {
            return Numbers.toInt64(value);
        }
        return column.kind() == Kind.ARRAY && value instanceof List<?> list ? NestedLiteral.ofList(list) : value;
    }

    private static Object checked(ColumnType column, String text) throws ValueException {
        // DuckDB would take 10:00:00 PM for the morning, and 01/02/03 for a day of the year 1.
        if (column.isTemporal() && !text.matches("(?i)-?infinity|24:00:00([-+][\\d:]+)?")) {
            throw new ValueException("is no date or time in ISO 8601 that fits " + column.name());
        }
        return switch (column.kind()) {
            case INTERVAL -> interval(text);
            case ARRAY -> NestedLiteral.ofText(column, text);
            case OTHER -> isNested(column.name()) ? NestedLiteral.ofDocument(column, text) : text;
            default -> text;
        };
    }

    /** DuckDB reads neither ISO 8601 nor a plus sign. */
    private static String interval(String text) {
        Matcher iso = ISO_INTERVAL.matcher(text);
        if (!iso.matches()) {
            return text.replace("+", "");
        }
        String units = iso.group(1).replace("M", "months ") + iso.group(2).replace("M", "minutes ");
        return units.replaceAll("[YWDHS]", "$0 ").strip();
    }

    /** Returns the text that DuckDB casts to exactly this {@link #driverValue}. */
    static String text(Object value) {
        if (value instanceof BigDecimal number) {
            return number.toPlainString();
        }
        if (value instanceof LocalDate || value instanceof LocalDateTime || value instanceof OffsetDateTime) {
            String text = SqlText.canonical(value);
            return text.endsWith(" BC") ? text.replaceFirst("(\\S+)(.*) BC", "$1 (BC)$2") : text;
        }
        if (value instanceof OffsetTime time) {
            return DateTimeFormatter.ISO_OFFSET_TIME.format(time).replace("Z", "+00");
        }
        if (value instanceof byte[] bytes) {
            return HexFormat.of().withPrefix("\\x").formatHex(bytes);
        }
        return value instanceof Duration ? interval(value.toString()) : value.toString();
    }

    @Override
    public @Nullable Object parameter(@Nullable Object value) {
        return value == null || value instanceof byte[] ? value : text(value);
    }

    @Override
    public String literal(Object value) {
        return SqlTypes.super.literal(text(value));
    }
}
