package dev.millrace.connector.jdbc.mysql;

import dev.millrace.connector.jdbc.dialect.SqlTypes;
import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.ColumnType.Kind;
import dev.millrace.connector.jdbc.sql.DeclaredType;
import dev.millrace.connector.jdbc.sql.SqlText;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.type.ValueType;
import dev.millrace.rows.value.JsonReader;
import dev.millrace.rows.value.Numbers;
import dev.millrace.rows.value.Unicode;
import java.math.BigDecimal;
import java.math.BigInteger;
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
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The types of MySQL and MariaDB. Times are sent as text: the drivers would move them to a zone of their settings. */
final class MySqlTypes implements SqlTypes {

    static final SqlTypes INSTANCE = new MySqlTypes();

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

    /** TIMESTAMP is a moment, DATETIME a local time. */
    @Override
    public ColumnType existing(String declaration) {
        DeclaredType type = DeclaredType.of(declaration.toUpperCase(Locale.ROOT));
        return switch (declaration.split("[ (]", 2)[0].toUpperCase(Locale.ROOT)) {
            case "TINYINT" -> type.as(type.number(0, 0) == 1 ? Kind.BOOLEAN : Kind.WHOLE_NUMBER);
            case "SMALLINT", "MEDIUMINT", "INT", "BIGINT", "YEAR" -> type.as(Kind.WHOLE_NUMBER);
            case "DECIMAL" -> type.decimal();
            case "FLOAT" -> ColumnType.of(Kind.FLOAT32, type.text(), 0, type.number(1, ColumnType.ANY_SCALE));
            case "DOUBLE" -> ColumnType.of(Kind.FLOAT64, type.text(), 0, type.number(1, ColumnType.ANY_SCALE));
            case "BIT" -> type.withLength(Kind.BITS, 1);
            case "CHAR" -> type.withLength(Kind.PADDED_TEXT, 1);
            case "VARCHAR", "TINYTEXT", "TEXT", "MEDIUMTEXT", "LONGTEXT" -> type.withLength(Kind.TEXT, 0);
            case "BINARY" -> type.withLength(Kind.PADDED_BYTES, 1);
            case "VARBINARY", "TINYBLOB", "BLOB", "MEDIUMBLOB", "LONGBLOB" -> type.as(Kind.BYTES);
            case "GEOMETRY",
                    "POINT",
                    "LINESTRING",
                    "POLYGON",
                    "MULTIPOINT",
                    "MULTILINESTRING",
                    "MULTIPOLYGON",
                    "GEOMETRYCOLLECTION" -> type.as(Kind.BYTES);
            case "DATE" -> type.as(Kind.DATE);
            case "TIME" -> type.withFraction(Kind.TIME, 0);
            case "DATETIME" -> type.withFraction(Kind.TIMESTAMP, 0);
            case "TIMESTAMP" -> type.withFraction(Kind.TIMESTAMP_WITH_ZONE, 0);
            case "JSON" -> type.as(Kind.JSON);
            case "ENUM", "SET" -> ColumnType.of(Kind.ENUM, declaration);
            default -> type.as(Kind.OTHER);
        };
    }

    @Override
    public String declaration(Column column, List<Column> keys) {
        return switch (column.valueType()) {
            case INT8 -> "TINYINT";
            case INT16 -> "SMALLINT";
            case INT32 -> "INT";
            case INT64 -> "BIGINT";
            // The type TIME ends at 35 days.
            case DURATION -> column.wantsNearestType() ? "VARCHAR(48)" : "BIGINT";
            case FLOAT32 -> "FLOAT";
            case FLOAT64 -> "DOUBLE";
            case BOOLEAN -> "BOOLEAN";
            case STRING, UUID, INTERVAL, TIME_WITH_ZONE ->
                column.key()
                        ? MySqlDialect.exactText(keyBytes(keys) / CHARACTER_BYTES_MAX)
                        : "LONGTEXT CHARACTER SET utf8mb4";
            case BYTES -> column.key() ? "VARBINARY(" + keyBytes(keys) + ")" : "LONGBLOB";
            case DECIMAL ->
                column.hasAnyScale() || column.scale() > MARIADB_SCALE_MAX
                        ? "DECIMAL(" + PRECISION_MAX + ", " + SCALE_MAX + ")"
                        : "DECIMAL(" + Math.min(PRECISION_MAX, column.precision()) + ", " + scale(column) + ")";
            case DATE -> "DATE";
            case TIME -> "TIME(6)";
            // The type TIMESTAMP ends in 2038.
            case TIMESTAMP, LOCAL_TIMESTAMP -> "DATETIME(6)";
            // The type JSON does not keep the text of a document.
            case JSON -> column.wantsNearestType() ? declaration(column.asText(), keys) : "JSON";
            case ARRAY, MAP, STRUCT -> "JSON";
        };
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
