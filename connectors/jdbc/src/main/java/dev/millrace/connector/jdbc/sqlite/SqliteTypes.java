package dev.millrace.connector.jdbc.sqlite;

import dev.millrace.connector.jdbc.dialect.LooseValues;
import dev.millrace.connector.jdbc.dialect.SqlTypes;
import dev.millrace.connector.jdbc.dialect.TypeTable;
import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.ColumnType.Kind;
import dev.millrace.connector.jdbc.sql.SqlText;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.type.ValueType;
import dev.millrace.rows.value.Numbers;
import dev.millrace.rows.value.Unicode;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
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

    private static final Pattern KEEPS_TEXT = Pattern.compile("(?is)(?!.*INT)(|.*(CHAR|CLOB|TEXT|BLOB).*)");
    private static final Pattern NUMBER =
            Pattern.compile("\\s*+[-+]?(\\d++(\\.\\d*+)?|\\.\\d++)([eE][-+]?\\d++)?\\s*+");

    private static final Pattern LONG_DECIMAL = Pattern.compile("-?(?=[\\d.]{16})\\d+(\\.\\d+)?");

    /** The first of these words that a declaration contains decides. */
    private static final TypeTable TABLE = new TypeTable()
            .type(".*DECIMAL BLOB.*", Kind.DECIMAL, 0)
            .type(".*JSON.*", Kind.JSON, 0, "JSON", ValueType.JSON, ValueType.ARRAY, ValueType.MAP, ValueType.STRUCT)
            .type(".*BOOL.*", Kind.BOOLEAN, 0, "BOOLEAN", ValueType.BOOLEAN)
            .type("INTEGER", Kind.WHOLE_NUMBER, 64, "INTEGER", ValueType.INT64, ValueType.DURATION)
            .type(".*INT.*", Kind.WHOLE_NUMBER, 64, "INTEGER", ValueType.INT8, ValueType.INT16, ValueType.INT32)
            .type(".*TEXT.*", Kind.TEXT, 0, "TEXT", ValueType.STRING, ValueType.UUID)
            .type(".*(CHAR|CLOB).*", Kind.TEXT, 0, "TEXT", ValueType.INTERVAL, ValueType.TIME_WITH_ZONE)
            .type(".*(BLOB|BINARY).*", Kind.BYTES, 0, "BLOB", ValueType.BYTES)
            .type(".*(REAL|FLOA|DOUB).*", Kind.FLOAT64, 0, "REAL", ValueType.FLOAT32, ValueType.FLOAT64)
            .type(".*TIMESTAMP.*", Kind.TIMESTAMP, 0, "TIMESTAMP", ValueType.TIMESTAMP, ValueType.LOCAL_TIMESTAMP)
            .type(".*DATETIME.*", Kind.TIMESTAMP, 0)
            .type(".*DATE.*", Kind.DATE, 0, "DATE", ValueType.DATE)
            .type(".*TIME.*", Kind.TIME, 0, "TIME", ValueType.TIME)
            .type(".*(DECIMAL|NUMERIC).*", Kind.DECIMAL, 0)
            .type("UUID", Kind.UUID, 0)
            .typeToRead(".*(DEC|NUM).*", Kind.DECIMAL, 0)
            .nearest("TEXT", ValueType.DURATION);

    @Override
    public TypeTable table() {
        return TABLE;
    }

    @Override
    public boolean keepsNegativeZero() {
        return true;
    }

    /** SQLite has no arrays, and enforces no size. The sink keeps to the scale of a decimal. */
    @Override
    public ColumnType existing(String declaration) {
        ColumnType type = TABLE.existing(declaration.replace("[]", ""));
        int scale = type.kind() == Kind.DECIMAL && type.scale() > 0 ? type.scale() : ColumnType.ANY_SCALE;
        return ColumnType.of(type.kind(), declaration, type.kind() == Kind.WHOLE_NUMBER ? Long.SIZE : 0, scale);
    }

    @Override
    public String declaration(Column column, List<Column> keys) {
        if (column.valueType() != ValueType.DECIMAL) {
            return TABLE.declaration(column);
        }
        int digitsMax = column.scale() == 0 ? INT64_DIGITS : FLOAT64_DIGITS;
        return column.hasAnyScale() || column.declaredPrecision() > digitsMax ? WIDE_DECIMAL : "NUMERIC";
    }

    @Override
    public @Nullable Object read(ResultSet row, int column, ColumnType type) throws SQLException {
        Kind kind = type.kind();
        Object stored = row.getObject(column);
        if (stored == null || stored instanceof byte[]) {
            return stored;
        }
        if (stored instanceof String text && LooseValues.text(text, row, column) instanceof byte[] bytes) {
            return bytes;
        }
        Object value = stored instanceof Integer number ? (Object) number.longValue() : stored;
        return switch (kind) {
            case BOOLEAN -> value instanceof Long number ? LooseValues.bool(number) : value;
            case DECIMAL -> value instanceof Number || isLongDecimal(value) ? LooseValues.decimal(value) : value;
            case TEXT, JSON -> value.toString();
            case TIME -> value instanceof String text ? LooseValues.time(text) : value;
            case DATE, TIMESTAMP -> SqliteMoments.dated(value, kind);
            default -> value;
        };
    }

    /** The sink stores a number with more digits than SQLite keeps as its text. */
    private static boolean isLongDecimal(Object value) {
        return value instanceof String text && LONG_DECIMAL.matcher(text).matches();
    }

    @Override
    public @Nullable Object readAsStored(ResultSet row, int column, ColumnType type) throws SQLException {
        Kind kind = type.kind();
        Object stored = row.getObject(column);
        Object value = read(row, column, type);
        if (value == null || value instanceof byte[] || value instanceof Boolean || isStoredAs(value, kind, stored)) {
            return value;
        }
        return stored instanceof Integer number ? (Object) number.longValue() : stored;
    }

    private static boolean isStoredAs(Object value, Kind kind, Object stored) {
        if (value instanceof BigDecimal) {
            // The sink stores a whole decimal as an integer.
            return stored instanceof Double real ? real != Math.rint(real) : stored instanceof Number;
        }
        if (value instanceof LocalDateTime time) {
            return kind == Kind.TIMESTAMP && SqlText.of(time).equals(stored);
        }
        return (value instanceof LocalDate || value instanceof LocalTime)
                && value.toString().equals(stored);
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
            case BOOLEAN, BYTES, DATE, TIME, TIMESTAMP, UUID, OTHER ->
                value instanceof Number || value instanceof byte[];
            default -> value instanceof byte[];
        };
    }

    @Override
    public OtherTimeText otherTimeText() {
        return OtherTimeText.STORED_UNREAD;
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
