package dev.millrace.connector.jdbc.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.connector.jdbc.dialect.SqlTypes;
import dev.millrace.connector.jdbc.dialect.TypeTable;
import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.ColumnType.Kind;
import dev.millrace.connector.jdbc.sql.SpecialDate;
import dev.millrace.connector.jdbc.sql.SqlText;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.NearestType;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.type.ValueType;
import dev.millrace.rows.value.Numbers;
import dev.millrace.rows.value.Unicode;
import dev.millrace.rows.value.UsualText;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Year;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The types of PostgreSQL. Text is sent without a type, and the server reads it as a value of the column's type. */
public final class PostgresTypes implements SqlTypes {

    static final SqlTypes INSTANCE = new PostgresTypes();
    private static final int PRECISION_MAX = 1000;

    /** Decimals up to this precision and scale need no check of their size. */
    private static final int SHORT_DIGITS = 38;

    /** Types that cut longer text silently. */
    private static final Map<String, Integer> BYTES_MAX = Map.of("name", PostgresDialect.NAME_BYTES_MAX, "\"char\"", 1);

    private static final Pattern FRACTION_OF_A_CENT = Pattern.compile("^[^,]*\\.\\d\\d0*[1-9]\\d*$|\\dE-");

    /** The catalog has the standard names, and results have the short ones. */
    private static final TypeTable TABLE = new TypeTable()
            .type("BOOLEAN|BOOL", Kind.BOOLEAN, 0, "BOOLEAN", ValueType.BOOLEAN)
            .type("SMALLINT|INT2|SMALLSERIAL", Kind.WHOLE_NUMBER, 16, "SMALLINT", ValueType.INT8, ValueType.INT16)
            .type("INTEGER|INT4|SERIAL", Kind.WHOLE_NUMBER, 32, "INTEGER", ValueType.INT32)
            .type("BIGINT|INT8|BIGSERIAL", Kind.WHOLE_NUMBER, 64, "BIGINT", ValueType.INT64, ValueType.DURATION)
            .typeToRead("OID", Kind.WHOLE_NUMBER, 64)
            .type("REAL|FLOAT4", Kind.FLOAT32, 0, "REAL", ValueType.FLOAT32)
            .type("DOUBLE PRECISION|FLOAT8", Kind.FLOAT64, 0, "DOUBLE PRECISION", ValueType.FLOAT64)
            .type("NUMERIC|DECIMAL", Kind.DECIMAL, ColumnType.ANY_SCALE, "NUMERIC", ValueType.DECIMAL)
            .type("TEXT|CHARACTER VARYING", Kind.TEXT, 0, "TEXT", ValueType.STRING, ValueType.UUID, ValueType.INTERVAL)
            .type("CHARACTER", Kind.PADDED_TEXT, 1)
            .type("BYTEA", Kind.BYTES, 0, "BYTEA", ValueType.BYTES)
            .type("BIT", Kind.BITS, 1)
            .type("UUID", Kind.UUID, 0)
            .type("DATE", Kind.DATE, 0, "DATE", ValueType.DATE)
            .type("TIME( WITHOUT .*)?", Kind.TIME, 6, "TIME", ValueType.TIME)
            .type("TIME(TZ| WITH .*)", Kind.TIME_WITH_ZONE, 6, "TIME WITH TIME ZONE", ValueType.TIME_WITH_ZONE)
            .type("TIMESTAMP( WITHOUT .*)?", Kind.TIMESTAMP, 6, "TIMESTAMP", ValueType.LOCAL_TIMESTAMP)
            .type("TIMESTAMP(TZ| WITH .*)", Kind.TIMESTAMP_WITH_ZONE, 6, "TIMESTAMPTZ", ValueType.TIMESTAMP)
            .type("INTERVAL( .*)?", Kind.INTERVAL, 6)
            .type("JSONB?", Kind.JSON, 0, "JSONB", ValueType.JSON, ValueType.ARRAY, ValueType.MAP, ValueType.STRUCT)
            .nearest("INTERVAL", ValueType.INTERVAL, ValueType.DURATION)
            .nearest("UUID", ValueType.UUID)
            .nearest("JSON", ValueType.JSON);

    @Override
    public TypeTable table() {
        return TABLE;
    }

    @Override
    public String declaration(Column column, List<Column> keys) {
        String usual = TABLE.declaration(column);
        return switch (column.valueType()) {
            case STRING -> column.charLength() > 0 ? "CHARACTER(" + column.charLength() + ")" : usual;
            case DECIMAL -> column.precision() > PRECISION_MAX ? "NUMERIC" : usual;
            case DURATION -> ConnectTypes.logicalType(column.type()) == LogicalType.MICRO_DURATION ? "INTERVAL" : usual;
            case JSON -> column.wantsNearestType() && column.key() ? "TEXT" : usual;
            case ARRAY ->
                NearestType.isWanted(column.type().valueSchema())
                        ? declaration(new Column(column.name(), column.type().valueSchema(), false), keys) + "[]"
                        : usual;
            default -> usual;
        };
    }

    @Override
    public ColumnType type(ResultSetMetaData columns, int column) throws SQLException {
        String name = columns.getColumnTypeName(column);
        boolean array = columns.getColumnType(column) == Types.ARRAY;
        int scale = columns.getScale(column);
        // The driver reports a negative scale as a large one.
        int precision = scale < 0 || scale > PRECISION_MAX ? 0 : columns.getPrecision(column);
        boolean isUsers = !name.equals(name.toLowerCase(Locale.ROOT)); // Such as an enum "Date".
        ColumnType type = TABLE.read(isUsers ? "text" : name.substring(array ? 1 : 0), precision, scale);
        return array ? ColumnType.arrayOf(type, "") : type;
    }

    /** The driver returns the infinities and the time 24:00 as the extremes of java.time, and fails at leap days before the year 1. */
    @Override
    public @Nullable Object read(ResultSet row, int column, ColumnType type) throws SQLException {
        Kind kind = type.kind();
        // The driver decodes short decimals without a string. The text is needed for NaN, infinities and the longest
        // ones.
        if (kind == Kind.DECIMAL
                && row.getObject(column) instanceof BigDecimal number
                && number.scale() >= 0
                && number.scale() <= SHORT_DIGITS
                && number.precision() <= SHORT_DIGITS) {
            return number;
        }
        if (!type.isDated()) {
            Object value = SqlTypes.super.read(row, column, type);
            return LocalTime.MAX.equals(value) || OffsetTime.MAX.equals(value) ? row.getString(column) : value;
        }
        String text = row.getString(column);
        Temporal usual = text == null ? null : UsualText.time(text);
        if (type.javaClass().isInstance(usual)) { // The driver takes several times as long.
            return usual instanceof OffsetDateTime zoned ? zoned.withOffsetSameInstant(ZoneOffset.UTC) : usual;
        }
        try {
            if (!(SqlTypes.super.read(row, column, type) instanceof Temporal time)) {
                return null;
            }
            return switch (time.get(ChronoField.YEAR)) {
                case Year.MAX_VALUE -> SpecialDate.INFINITY;
                case Year.MIN_VALUE -> SpecialDate.NEGATIVE_INFINITY;
                default -> time;
            };
        } catch (DateTimeException e) {
            return text;
        }
    }

    @Override
    public boolean keepsPlainValues() {
        return true;
    }

    /** The text of an array that does not begin at 1 has its bounds in front. */
    @Override
    public @Nullable Object readArray(ResultSet row, int column, ColumnType type) throws SQLException {
        String text = row.getString(column);
        return text == null || text.startsWith("[") ? text : SqlTypes.super.readArray(row, column, type);
    }

    /** The server keeps days apart from hours, and its own difference of two timestamps has days. */
    @Override
    public Object interval(Duration length) {
        long days = length.dividedBy(Duration.ofDays(1));
        return "P" + days + "D" + length.minusDays(days).toString().substring(1);
    }

    /** Decimals may be NaN or infinite, and the text of bits has several forms. */
    @Override
    public boolean takes(ColumnType column, Object value) {
        return switch (column.kind()) {
            case DECIMAL -> Numbers.notFinite(value) != null;
            case BITS -> value instanceof String;
            default -> false;
        };
    }

    @Override
    public boolean keepsNegativeZero() {
        return true;
    }

    @Override
    public Object driverValue(ColumnType column, Object value) throws ValueException {
        if (value instanceof String text) {
            return checked(column, text);
        }
        if (value instanceof Number) {
            return column.kind() == Kind.DECIMAL && Numbers.notFinite(value) != null ? value.toString() : value;
        }
        if (isDated(value)) {
            return value;
        }
        if (value instanceof Boolean) {
            return column.kind() == Kind.BOOLEAN ? value : value.toString();
        }
        if (value instanceof List<?> list) {
            return array(list, Objects.requireNonNull(column.element()).name().equals("box") ? ';' : ',');
        }
        if (value instanceof byte[] && column.kind() != Kind.BYTES) {
            throw new ValueException("is bytes, which a column of type " + column.name() + " can't hold");
        }
        return value instanceof Temporal || value instanceof Duration ? value.toString() : value;
    }

    /** The driver would send the dates before PostgreSQL's first one as -infinity. */
    @Override
    public @Nullable Object parameter(@Nullable Object value) {
        return value != null && isDated(value) ? SqlText.canonical(value) : value;
    }

    private static boolean isDated(Object value) {
        return value instanceof LocalDateTime || value instanceof OffsetDateTime || value instanceof LocalDate;
    }

    /** Writes a list of the driver's values, or of such lists. */
    public static String array(List<?> elements, char separator) {
        StringBuilder text = new StringBuilder("{");
        for (Object element : elements) {
            if (text.length() > 1) {
                text.append(separator);
            }
            if (element == null) {
                text.append("NULL");
            } else if (element instanceof Number) {
                text.append(element);
            } else if (!(element instanceof String) && element instanceof List<?> list) {
                text.append(array(list, separator));
            } else {
                text.append('"')
                        .append(SqlText.canonical(element).replace("\\", "\\\\").replace("\"", "\\\""))
                        .append('"');
            }
        }
        return text.append('}').toString();
    }

    private static String checked(ColumnType column, String text) throws ValueException {
        if (text.indexOf('\0') >= 0) {
            throw new ValueException("has a NUL character, which PostgreSQL can't store; remove it, or use BYTEA");
        }
        if (column.kind() == Kind.OTHER) {
            Integer bytesMax = BYTES_MAX.get(column.name());
            if (bytesMax != null && text.getBytes(UTF_8).length > bytesMax) {
                throw new ValueException("is longer than the " + bytesMax + " bytes that the column holds");
            }
            if (column.name().equals("money")
                    && FRACTION_OF_A_CENT.matcher(text).find()) {
                throw new ValueException("has more than the 2 digits after the decimal point that the column holds");
            }
        }
        return Unicode.require(text);
    }

    @Override
    public String literal(Object value) {
        return SqlTypes.super.literal(value instanceof byte[] ? SqlText.canonical(value) : value);
    }
}
