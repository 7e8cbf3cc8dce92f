package dev.millrace.connector.jdbc.mysql;

import dev.millrace.connector.jdbc.dialect.LooseValues;
import dev.millrace.connector.jdbc.dialect.SqlTypes;
import dev.millrace.connector.jdbc.dialect.TypeTable;
import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.ColumnType.Kind;
import dev.millrace.connector.jdbc.sql.SpecialDate;
import dev.millrace.connector.jdbc.sql.SqlText;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.type.ValueType;
import dev.millrace.rows.value.JsonReader;
import dev.millrace.rows.value.Numbers;
import dev.millrace.rows.value.Unicode;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The types of MySQL and MariaDB. Times are sent as text: the drivers would move them to a zone of their settings. */
final class MySqlTypes implements SqlTypes {

    static final SqlTypes INSTANCE = new MySqlTypes();

    /** Ends the comment of a text column that has grown from decimals of any scale. Other text columns get a decimal's own digits. */
    static final String TRIMMED = "(decimals without trailing zeros)";

    private static final int PRECISION_MAX = 65;
    private static final int SCALE_MAX = 30;
    private static final int MARIADB_SCALE_MAX = 38;
    static final int KEY_BYTES_MAX = 3072;
    private static final int NUMBER_BYTES_MAX = 32;
    static final int CHARACTER_BYTES_MAX = 4;
    private static final int YEAR_MAX = 9999;
    private static final int FLOAT64_DIGITS = 15;
    private static final Pattern LONG_NUMBER = Pattern.compile("[\\d.]{17}");
    private static final Pattern DATE_DIGITS = Pattern.compile("\\d{8}");

    private static final String TEXT = "LONGTEXT CHARACTER SET utf8mb4";

    private static final Pattern ZERO_DATE = Pattern.compile("[-0 :.]+");

    /** TIMESTAMP is a moment, and ends in 2038. TIME ends at 35 days. JSON does not keep the text of a document. */
    private static final TypeTable TABLE = TypeTable.standard()
            .type("TINYINT UNSIGNED.*", Kind.WHOLE_NUMBER, 9)
            .type("SMALLINT|YEAR", Kind.WHOLE_NUMBER, 16, "SMALLINT", ValueType.INT16)
            .type("SMALLINT UNSIGNED.*", Kind.WHOLE_NUMBER, 17)
            .type("MEDIUMINT", Kind.WHOLE_NUMBER, 24)
            .type("MEDIUMINT UNSIGNED.*", Kind.WHOLE_NUMBER, 25)
            .type("INT(EGER)?", Kind.WHOLE_NUMBER, 32, "INT", ValueType.INT32)
            .type("INT(EGER)? UNSIGNED.*", Kind.WHOLE_NUMBER, 33)
            .type("BIGINT UNSIGNED.*", Kind.WHOLE_NUMBER, 65)
            .type("FLOAT.*", Kind.FLOAT32, 0, "FLOAT", ValueType.FLOAT32)
            .type("DOUBLE.*", Kind.FLOAT64, 0, "DOUBLE", ValueType.FLOAT64)
            .type("DECIMAL.*", Kind.DECIMAL, 0)
            .type("BIT", Kind.BITS, 1)
            .type("CHAR( .*)?", Kind.PADDED_TEXT, 1)
            .type("(ENUM|SET).*", Kind.ENUM, 0)
            .type("VARCHAR.*", Kind.TEXT, 0)
            .type(
                    "\\w*TEXT.*",
                    Kind.TEXT,
                    0,
                    TEXT,
                    ValueType.STRING,
                    ValueType.UUID,
                    ValueType.INTERVAL,
                    ValueType.TIME_WITH_ZONE)
            .type("BINARY", Kind.PADDED_BYTES, 1)
            .type("(VARBINARY|\\w*BLOB).*", Kind.BYTES, 0, "LONGBLOB", ValueType.BYTES)
            .type("GEOMETRY(COLLECTION)?|(MULTI)?(POINT|LINESTRING|POLYGON)", Kind.BYTES, 0)
            .type("DATE( .*)?", Kind.DATE, 0, "DATE", ValueType.DATE)
            .type("TIME( .*)?", Kind.TIME, 0, "TIME(6)", ValueType.TIME)
            .type("DATETIME.*", Kind.TIMESTAMP, 0, "DATETIME(6)", ValueType.TIMESTAMP, ValueType.LOCAL_TIMESTAMP)
            .type("TIMESTAMP.*", Kind.TIMESTAMP_WITH_ZONE, 0)
            .nearest("VARCHAR(48)", ValueType.DURATION)
            .nearest(TEXT, ValueType.JSON);

    @Override
    public TypeTable table() {
        return TABLE;
    }

    /** Names are in upper case, but for the labels of an enum. */
    @Override
    public ColumnType existing(String declaration) {
        if (declaration.endsWith(TRIMMED)) {
            ColumnType text = existing(declaration.replace(TRIMMED, ""));
            return ColumnType.of(text.kind(), text.name(), text.size(), ColumnType.ANY_SCALE);
        }
        String name = declaration.toUpperCase(Locale.ROOT);
        ColumnType type = name.startsWith("TINYINT(1)") ? ColumnType.of(Kind.BOOLEAN, name) : TABLE.existing(name);
        return type.kind() == Kind.ENUM ? ColumnType.of(Kind.ENUM, declaration) : type;
    }

    @Override
    public String declaration(Column column, List<Column> keys) {
        if (column.valueType() == ValueType.DECIMAL) {
            return column.hasAnyScale() || column.scale() > MARIADB_SCALE_MAX
                    ? "DECIMAL(" + PRECISION_MAX + ", " + SCALE_MAX + ")"
                    : "DECIMAL(" + Math.min(PRECISION_MAX, column.precision()) + ", " + scale(column) + ")";
        }
        String usual = TABLE.declaration(column);
        if (column.key() && usual.equals(TEXT)) {
            return MySqlDialect.exactText(keyBytes(keys) / CHARACTER_BYTES_MAX);
        }
        return column.key() && column.valueType() == ValueType.BYTES ? "VARBINARY(" + keyBytes(keys) + ")" : usual;
    }

    /** Each server reads one comment. */
    private static String scale(Column column) {
        return column.scale() <= SCALE_MAX
                ? String.valueOf(column.scale())
                : "/*M!100202 " + column.scale() + " */ /*!50700 " + SCALE_MAX + " */";
    }

    /** Returns the share of a key's length for each of its texts and bytes. */
    private static int keyBytes(List<Column> keys) {
        int varying = (int) keys.stream()
                .filter(key -> switch (key.type().type()) {
                    case STRING -> true;
                    case BYTES -> key.valueType() == ValueType.BYTES;
                    default -> false;
                })
                .count();
        return (KEY_BYTES_MAX - (keys.size() - varying) * NUMBER_BYTES_MAX) / varying;
    }

    /** The character set tells bytes from text, and the name does not always show it. */
    @Override
    public ColumnType type(ResultSetMetaData columns, int column) throws SQLException {
        if (columns.getColumnTypeName(column).equalsIgnoreCase("BIT")) {
            return ColumnType.read(columns.getPrecision(column) == 1 ? Kind.BOOLEAN : Kind.BYTES);
        }
        ColumnType type = SqlTypes.super.type(columns, column);
        if (type.kind() != Kind.TEXT && type.kind() != Kind.BYTES) {
            return type;
        }
        return switch (columns.getColumnType(column)) {
            case Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB -> ColumnType.read(Kind.BYTES);
            default -> ColumnType.read(Kind.TEXT);
        };
    }

    /** A BOOLEAN is a TINYINT, and a TIME may be a duration. */
    @Override
    public @Nullable Object read(ResultSet row, int column, ColumnType type) throws SQLException {
        Kind kind = type.kind();
        return switch (kind) {
            case BOOLEAN -> {
                long number = row.getLong(column);
                yield row.wasNull() ? null : LooseValues.bool(number);
            }
            case FLOAT32 -> {
                float number = (float) row.getDouble(column);
                yield row.wasNull() ? null : number;
            }
            case TEXT, JSON -> {
                String text = row.getString(column);
                yield text == null ? null : LooseValues.text(text, row, column);
            }
            case TIME -> {
                String text = row.getString(column);
                yield text == null ? null : LooseValues.time(text);
            }
            case DATE, TIMESTAMP, TIMESTAMP_WITH_ZONE -> {
                String text = row.getString(column);
                yield text == null ? null : dated(text, kind);
            }
            default -> SqlTypes.super.read(row, column, type);
        };
    }

    /** Whole numbers come as longs, and times as the server's text. A value that the kind can't hold stays as it is. */
    @Override
    public @Nullable Object decoded(@Nullable Object value, ColumnType type) {
        Kind kind = type.kind();
        if (value instanceof Long number) {
            return switch (kind) {
                case BOOLEAN -> LooseValues.bool(number);
                case WHOLE_NUMBER ->
                    switch (type.size()) {
                        case Byte.SIZE -> number == number.byteValue() ? number.byteValue() : value;
                        case Short.SIZE -> number == number.shortValue() ? number.shortValue() : value;
                        case Integer.SIZE -> number == number.intValue() ? number.intValue() : value;
                        default -> value;
                    };
                default -> value;
            };
        }
        if (value instanceof String text && (type.isDated() || kind == Kind.TIME)) {
            return type.isDated() ? dated(text, kind) : LooseValues.time(text);
        }
        return value;
    }

    /** Reads {@code 2024-03-01 10:15:30.123456} by position, for speed. Returns the text of a day that does not exist. */
    private static Object dated(String text, Kind kind) {
        try {
            LocalDate date = LocalDate.of(digits(text, 0, 4), digits(text, 5, 7), digits(text, 8, 10));
            if (kind == Kind.DATE) {
                return date;
            }
            LocalDateTime time =
                    date.atTime(digits(text, 11, 13), digits(text, 14, 16), digits(text, 17, 19), digits(text, 20, 29));
            return kind == Kind.TIMESTAMP ? time : time.atOffset(ZoneOffset.UTC);
        } catch (DateTimeException e) {
            return ZERO_DATE.matcher(text).matches() ? SpecialDate.ZERO : text;
        }
    }

    /** Digits behind the end of the text are zeros. */
    private static int digits(String text, int start, int end) {
        int number = 0;
        for (int i = start; i < end; i++) {
            number = number * 10 + (i < text.length() ? text.charAt(i) - '0' : 0);
        }
        return number;
    }

    /** A BOOLEAN is a TINYINT, and the number 20240301 is a date. */
    @Override
    public boolean takes(ColumnType column, Object value) {
        if (!(value instanceof Byte || value instanceof Short || value instanceof Integer || value instanceof Long)) {
            return false;
        }
        return column.kind() == Kind.BOOLEAN
                || (column.kind() == Kind.DATE
                        && DATE_DIGITS.matcher(value.toString()).matches());
    }

    /** MariaDB's JSON is a LONGTEXT. */
    @Override
    public boolean holdsDocuments(ColumnType column) {
        return column.kind() == Kind.JSON || column.name().equals("LONGTEXT");
    }

    @Override
    public boolean trimsDecimalText(ColumnType column) {
        return column.scale() == ColumnType.ANY_SCALE;
    }

    /** MySQL keeps whole numbers of 64 bits. It reads others into doubles, and not always into the nearest. MariaDB has no such column. */
    @Override
    public boolean roundsNumbersIn(String document) {
        try {
            return LONG_NUMBER.matcher(document).find() && hasLongNumber(JsonReader.read(document));
        } catch (ValueException e) {
            return false; // The database judges the document.
        }
    }

    private static boolean hasLongNumber(@Nullable Object json) {
        if (json instanceof BigDecimal number) {
            boolean isUnsignedLong = number.scale() == 0
                    && number.signum() > 0
                    && number.unscaledValue().bitLength() <= Long.SIZE;
            return !isUnsignedLong
                    && (number.scale() == 0 || number.stripTrailingZeros().precision() > FLOAT64_DIGITS);
        }
        Collection<?> parts =
                json instanceof Map<?, ?> map ? map.values() : json instanceof List<?> list ? list : List.of();
        return parts.stream().anyMatch(MySqlTypes::hasLongNumber);
    }

    /** The session is in UTC. */
    @Override
    public OtherTimeText otherTimeText() {
        return OtherTimeText.UTC;
    }

    /** MySQL takes the members of an ENUM or SET in any case and order, and can't cast to them. */
    @Override
    public String storedLabel(ColumnType type, String text) {
        String declared = type.name();
        Map<Integer, String> found = new TreeMap<>();
        for (String member : declared.regionMatches(true, 0, "set", 0, 3) ? text.split(",", -1) : new String[] {text}) {
            String quoted = "'" + member.stripTrailing() + "'";
            int start = declared.indexOf(quoted);
            for (int i = 0; start < 0 && i < declared.length(); i++) {
                start = declared.regionMatches(true, i, quoted, 0, quoted.length()) ? i : start;
            }
            if (start < 0) {
                return text;
            }
            found.put(start, declared.substring(start + 1, start + quoted.length() - 1));
        }
        return String.join(",", found.values());
    }

    /** The server may compare a number with text as floats, which would also meet its neighbours. */
    @Override
    public Object ofText(ColumnType column, String text) {
        return Set.of(Kind.WHOLE_NUMBER, Kind.DECIMAL, Kind.BITS).contains(column.kind()) ? new BigDecimal(text) : text;
    }

    @Override
    public boolean hasNumeric() {
        return false;
    }

    @Override
    public Object driverValue(ColumnType column, Object value) throws ValueException {
        if (value instanceof String text) {
            return column.kind() == Kind.BITS ? new BigDecimal(new BigInteger(text, 2)) : Unicode.require(text);
        }
        if (value instanceof Double || value instanceof Float) {
            return binaryFraction(column, (Number) value);
        }
        if (value instanceof OffsetDateTime time) {
            return driverValue(
                    column, time.withOffsetSameInstant(ZoneOffset.UTC).toLocalDateTime());
        }
        if (value instanceof LocalDateTime time) {
            requireYear(time.getYear());
            return SqlText.of(time);
        }
        if (value instanceof LocalDate date) {
            requireYear(date.getYear());
            return date.toString();
        }
        if (value instanceof Number year && column.name().startsWith("YEAR") && isShortYear(year.longValue())) {
            throw new ValueException("is no year of four digits, and the database would add a century");
        }
        return value instanceof LocalTime ? value.toString() : value;
    }

    /** Returns a double: the text of the largest float is beyond the server's range for floats. */
    private static double binaryFraction(ColumnType column, Number value) throws ValueException {
        if (Numbers.notFinite(value) != null) {
            throw new ValueException("is " + value + ", which MySQL and MariaDB can't store");
        }
        if (column.scale() != ColumnType.ANY_SCALE) {
            Numbers.toDecimal(value, column.scale());
        }
        return value.doubleValue();
    }

    private static boolean isShortYear(long year) {
        return year > 0 && year < 100;
    }

    private static void requireYear(int year) throws ValueException {
        if (year < 0 || year > YEAR_MAX) {
            throw new ValueException("is outside the years 0 to " + YEAR_MAX + " that the column holds");
        }
    }

    /** In parentheses, since text columns take no plain default. */
    @Override
    public String literal(Object value) {
        return "(" + SqlTypes.super.literal(value).replace("\\", "\\\\") + ")";
    }
}
