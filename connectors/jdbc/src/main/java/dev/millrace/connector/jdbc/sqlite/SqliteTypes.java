package dev.millrace.connector.jdbc.sqlite;

import dev.millrace.connector.jdbc.dialect.SqlTypes;
import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.ColumnType.Kind;
import dev.millrace.connector.jdbc.sql.DeclaredType;
import dev.millrace.connector.jdbc.sql.SqlText;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.value.Numbers;
import dev.millrace.rows.value.Unicode;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The types of SQLite, whose columns take values of any type. The words of a declaration give the column an affinity, by
 * which SQLite turns text into numbers of 64 bits silently. Times are text.
 */
final class SqliteTypes implements SqlTypes {

    static final SqlTypes INSTANCE = new SqliteTypes();

    /** Has no affinity, because of the word BLOB: numbers stay numbers, and the text of a longer decimal stays text. */
    private static final String WIDE_DECIMAL = "DECIMAL BLOB";

    private static final int FLOAT64_DIGITS = 15;
    private static final int INT64_DIGITS = 18;

    /** The first of these that a declaration contains decides. */
    private static final List<Map.Entry<Pattern, Kind>> KINDS = List.of(
            Map.entry(Pattern.compile(WIDE_DECIMAL), Kind.DECIMAL),
            Map.entry(Pattern.compile("JSON"), Kind.JSON),
            Map.entry(Pattern.compile("BOOL"), Kind.BOOLEAN),
            Map.entry(Pattern.compile("INT"), Kind.WHOLE_NUMBER),
            Map.entry(Pattern.compile("CHAR|TEXT|CLOB"), Kind.TEXT),
            Map.entry(Pattern.compile("BLOB|BINARY"), Kind.BYTES),
            Map.entry(Pattern.compile("REAL|FLOA|DOUB"), Kind.FLOAT64),
            Map.entry(Pattern.compile("TIMESTAMP|DATETIME"), Kind.TIMESTAMP),
            Map.entry(Pattern.compile("DATE"), Kind.DATE),
            Map.entry(Pattern.compile("TIME"), Kind.TIME),
            Map.entry(Pattern.compile("DECIMAL|NUMERIC"), Kind.DECIMAL));

    private static final Pattern KEEPS_TEXT = Pattern.compile("(?is)(?!.*INT)(|.*(CHAR|CLOB|TEXT|BLOB).*)");
    private static final Pattern NUMBER =
            Pattern.compile("\\s*+[-+]?(\\d++(\\.\\d*+)?|\\.\\d++)([eE][-+]?\\d++)?\\s*+");

    @Override
    public ColumnType existing(String declaration) {
        DeclaredType type = DeclaredType.of(declaration);
        Kind kind = KINDS.stream()
                .filter(entry -> entry.getKey().matcher(type.words()).find())
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(Kind.OTHER);
        return kind == Kind.DECIMAL && type.number(1, 0) > 0
                ? ColumnType.of(kind, declaration, 0, type.number(1, 0))
                : type.as(kind);
    }

    @Override
    public String declaration(Column column, List<Column> keys) {
        return switch (column.valueType()) {
            case INT8, INT16, INT32, INT64 -> "INTEGER";
            case DURATION -> column.wantsNearestType() ? "TEXT" : "INTEGER";
            case FLOAT32, FLOAT64 -> "REAL";
            case BOOLEAN -> "BOOLEAN";
            case STRING, UUID, INTERVAL, TIME_WITH_ZONE -> "TEXT";
            case BYTES -> "BLOB";
            case DECIMAL ->
                column.hasAnyScale()
                                || column.declaredPrecision() > (column.scale() == 0 ? INT64_DIGITS : FLOAT64_DIGITS)
                        ? WIDE_DECIMAL
                        : "NUMERIC";
            case DATE -> "DATE";
            case TIME -> "TIME";
            case TIMESTAMP, LOCAL_TIMESTAMP -> "TIMESTAMP";
            case JSON, ARRAY, MAP, STRUCT -> "JSON";
        };
    }

    /** Tables of SQLite often mix types, and their copies do the same. */
    @Override
    public boolean takes(ColumnType column, Object value) {
        if (value instanceof String text) {
            return switch (column.kind()) {
                case TIME -> true;
                case FLOAT64 -> !NUMBER.matcher(text).matches() && Numbers.notFinite(text) == null;
                case DECIMAL ->
                    column.scale() == ColumnType.ANY_SCALE
                            && !NUMBER.matcher(text).matches();
                default -> false;
            };
        }
        return switch (column.kind()) {
            case JSON -> false;
            case DECIMAL ->
                value instanceof Double || value instanceof Float || value instanceof byte[] || millis(value) != null;
            case BOOLEAN, BYTES, DATE, TIME, TIMESTAMP, OTHER -> value instanceof Number || value instanceof byte[];
            default -> value instanceof byte[];
        };
    }

    @Override
    public OtherTimeText otherTimeText() {
        return OtherTimeText.STORED_UNREAD;
    }

    @Override
    public boolean enforcesTypes() {
        return false;
    }

    @Override
    public Object driverValue(ColumnType column, Object value) throws ValueException {
        if (value instanceof String text) {
            if (column.kind() != Kind.TEXT && NUMBER.matcher(text).matches() && !keepsText(column)) {
                requireSameAsNumber(column, text);
            }
            return Unicode.require(text);
        }
        if (value instanceof BigDecimal decimal) {
            Number number = exact(decimal);
            if (number == null && !keepsText(column)) {
                throw new ValueException("has more digits than SQLite keeps of a number; declare the column as TEXT");
            }
            return number == null ? decimal.toPlainString() : number;
        }
        if (value instanceof Double || value instanceof Float) {
            if (Double.isNaN(((Number) value).doubleValue())) {
                throw new ValueException("is NaN, which SQLite would store as null");
            }
            return Numbers.toFloat64(value);
        }
        if (value instanceof Boolean flag) {
            return flag ? 1 : 0;
        }
        Long millis = column.kind() == Kind.DECIMAL ? millis(value) : null;
        if (millis != null) {
            return millis;
        }
        if (value instanceof LocalDateTime time) {
            return SqlText.of(time);
        }
        return value instanceof Number || value instanceof byte[] ? value : value.toString();
    }

    /** Confluent's sink stores times as milliseconds in NUMERIC columns. Returns null if the value is no such time. */
    private static @Nullable Long millis(Object value) {
        Object moment = value;
        if (value instanceof LocalDate date) {
            moment = date.atStartOfDay().toInstant(ZoneOffset.UTC);
        } else if (value instanceof LocalTime time) {
            moment = time.atDate(LocalDate.EPOCH).toInstant(ZoneOffset.UTC);
        }
        return moment instanceof Instant instant && instant.equals(instant.truncatedTo(ChronoUnit.MILLIS))
                ? instant.toEpochMilli()
                : null;
    }

    private static boolean keepsText(ColumnType column) {
        return KEEPS_TEXT.matcher(column.name()).matches();
    }

    /** A document may become an equal number. Other text, such as 007, must read the same afterwards. */
    private static void requireSameAsNumber(ColumnType column, String text) throws ValueException {
        Number number = exact(Numbers.toDecimal(text));
        if (number == null || (column.kind() != Kind.JSON && !number.toString().equals(text))) {
            throw new ValueException("is text that SQLite would turn into a number; declare the column as TEXT");
        }
    }

    /** Returns the long or double that is equal to a decimal, or null. */
    private static @Nullable Number exact(BigDecimal decimal) {
        if (decimal.stripTrailingZeros().scale() <= 0 && decimal.toBigInteger().bitLength() < Long.SIZE) {
            return decimal.longValue();
        }
        return Numbers.exactFloat64(decimal);
    }
}
