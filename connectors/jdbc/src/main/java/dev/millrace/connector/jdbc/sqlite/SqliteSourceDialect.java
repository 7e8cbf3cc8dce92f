package dev.millrace.connector.jdbc.sqlite;

import dev.millrace.connector.jdbc.dialect.ColumnSize;
import dev.millrace.connector.jdbc.dialect.LooseValues;
import dev.millrace.connector.jdbc.dialect.ResultType;
import dev.millrace.connector.jdbc.dialect.SourceDialect;
import dev.millrace.connector.jdbc.dialect.Survey;
import dev.millrace.connector.jdbc.dialect.Transfer;
import dev.millrace.connector.jdbc.dialect.ValueKind;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.time.temporal.Temporal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads SQLite, where any column may hold any value. A moment is text, a Julian day, seconds or milliseconds since 1970, or
 * digits such as 20240301 and 20240301101500.
 */
final class SqliteSourceDialect implements SourceDialect {

    /** As seconds this is the year 5138, as milliseconds 1973. */
    private static final long SECONDS_MAX = 100_000_000_000L;

    /** The first and the last moment of SQLite's date functions. */
    private static final double MILLIS_MIN = -210_866_760_000_000.0;

    private static final double MILLIS_MAX = 253_402_300_799_999.0;
    private static final double JULIAN_DAY_MAX = 5_373_484.5;
    private static final double JULIAN_DAY_OF_1970 = 2_440_587.5;

    /** Days as digits. As seconds they are within August 1970; with a time and as milliseconds, after the year 2500. */
    private static final long DAY_MIN = 1900_01_01;

    private static final long DAY_MAX = 2099_12_31;
    private static final long TIMES_PER_DAY = 1_00_00_00;
    private static final DateTimeFormatter DIGITS =
            DateTimeFormatter.ofPattern("uuuuMMddHHmmss", Locale.ROOT).withResolverStyle(ResolverStyle.STRICT);
    private static final DateTimeFormatter SORTABLE =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS", Locale.ROOT);

    private static final Pattern LONG_DECIMAL = Pattern.compile("-?(?=[\\d.]{16})\\d+(\\.\\d+)?");

    /** The first of these words in the declared type decides. The sink's DECIMAL BLOB is a decimal. */
    private static final List<Map.Entry<Pattern, ValueKind>> KINDS = List.of(
            Map.entry(Pattern.compile("JSON"), ValueKind.JSON),
            Map.entry(Pattern.compile("BOOL"), ValueKind.BOOLEAN),
            Map.entry(Pattern.compile("INT"), ValueKind.INT64),
            Map.entry(Pattern.compile("(?<!DECIMAL )BLOB|BINARY"), ValueKind.BYTES),
            Map.entry(Pattern.compile("REAL|FLOA|DOUB"), ValueKind.FLOAT64),
            Map.entry(Pattern.compile("TIMESTAMP|DATETIME"), ValueKind.TIMESTAMP),
            Map.entry(Pattern.compile("DATE"), ValueKind.DATE),
            Map.entry(Pattern.compile("TIME"), ValueKind.TIME),
            Map.entry(Pattern.compile("DEC|NUM"), ValueKind.DECIMAL));

    @Override
    public ResultType type(ResultSetMetaData columns, int column) throws SQLException {
        String declared = columns.getColumnTypeName(column).toUpperCase(Locale.ROOT);
        ValueKind kind = KINDS.stream()
                .filter(entry -> entry.getKey().matcher(declared).find())
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(ValueKind.TEXT);
        return kind == ValueKind.DECIMAL
                ? ResultType.of(kind, columns.getPrecision(column), columns.getScale(column))
                : ResultType.of(kind);
    }

    @Override
    public @Nullable Survey survey(String expression, ResultType type, String declaration) {
        if (type.kind() == ValueKind.BOOLEAN) {
            return Survey.ofBoolean(
                    "typeof(" + expression + ") = 'integer' AND " + expression + " NOT IN (0, 1)", ValueKind.INT64);
        }
        return declaration.isEmpty()
                ? new Survey("group_concat(DISTINCT typeof(" + expression + "))", SqliteSourceDialect::widest)
                : null;
    }

    private static @Nullable ResultType widest(String stored) {
        if (stored.contains("text") || stored.contains("blob")) {
            return ResultType.of(stored.contains("text") ? ValueKind.TEXT : ValueKind.BYTES);
        }
        if (stored.contains("real")) {
            return ResultType.of(stored.contains("integer") ? ValueKind.DECIMAL : ValueKind.FLOAT64);
        }
        return stored.contains("integer") ? ResultType.of(ValueKind.INT64) : null;
    }

    @Override
    public @Nullable Object read(ResultSet row, int column, ValueKind kind) throws SQLException {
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
            case DATE, TIMESTAMP -> dated(value, kind);
            default -> value;
        };
    }

    /** The sink stores a number with more digits than SQLite keeps as its text. */
    private static boolean isLongDecimal(Object value) {
        return value instanceof String text && LONG_DECIMAL.matcher(text).matches();
    }

    private static Object dated(Object value, ValueKind kind) {
        Object moment = value instanceof Number number ? timestamp(number) : LooseValues.dated(value.toString());
        return kind == ValueKind.TIMESTAMP && moment instanceof LocalDate date ? date.atStartOfDay() : moment;
    }

    /** Returns the date or local time that a number spells, or null. */
    private static @Nullable Temporal spelled(long number) {
        boolean isDay = number <= DAY_MAX;
        long day = isDay ? number : number / TIMES_PER_DAY;
        if (day < DAY_MIN || day > DAY_MAX) {
            return null;
        }
        try {
            LocalDateTime time = LocalDateTime.parse(Long.toString(isDay ? number * TIMES_PER_DAY : number), DIGITS);
            return isDay ? time.toLocalDate() : time;
        } catch (DateTimeParseException e) {
            return null;
        }
    }

    /** Returns a number unchanged if SQLite has no date for it. */
    private static Object timestamp(Number number) {
        Temporal spelled = number instanceof Long whole ? spelled(whole) : null;
        if (spelled != null) {
            return spelled;
        }
        double value = number.doubleValue();
        if (number instanceof Double && value >= 0 && value < JULIAN_DAY_MAX) {
            long millis = Math.round((value - JULIAN_DAY_OF_1970) * TimeUnit.DAYS.toMillis(1));
            return Instant.ofEpochMilli(millis).atOffset(ZoneOffset.UTC);
        }
        if (value < MILLIS_MIN || value > MILLIS_MAX || !(LooseValues.decimal(number) instanceof BigDecimal count)) {
            return number;
        }
        BigDecimal seconds = Math.abs(value) > (double) SECONDS_MAX ? count.movePointLeft(3) : count;
        long nanos = seconds.remainder(BigDecimal.ONE).movePointRight(9).longValue();
        return Instant.ofEpochSecond(seconds.longValue(), nanos).atOffset(ZoneOffset.UTC);
    }

    @Override
    public ColumnSize size(ResultSetMetaData columns, int column, String expression) {
        return new ColumnSize(ColumnSize.UNLIMITED, "octet_length(" + expression + ")");
    }

    @Override
    public Transfer transfer(Connection connection) {
        return Transfer.IN_PROCESS;
    }

    /** Each statement has a snapshot. */
    @Override
    public void isolate(Connection connection, int isolation) {}

    /** The connection's transactions take the lock for writing. */
    @Override
    public boolean needsTransaction(int isolation) {
        return false;
    }

    @Override
    public boolean enforcesTypes() {
        return false;
    }

    @Override
    public String sortableMoment(String expression) {
        String day = "printf('%d-%02d-%02d', @ / 10000, @ / 100 % 100, @ % 100)";
        String time = "printf(' %02d:%02d:%02d', @ / 10000 % 100, @ / 100 % 100, @ % 100)";
        String dayOfTime = "(@ / " + TIMES_PER_DAY + ")";
        String isDay = " BETWEEN " + DAY_MIN + " AND " + DAY_MAX + " AND typeof(@) = 'integer'";
        return ("strftime('%Y-%m-%d %H:%M:%f', CASE WHEN @" + isDay + " THEN " + day
                        + " WHEN abs(@) <= " + SECONDS_MAX + " THEN @"
                        + " WHEN " + dayOfTime + isDay + " THEN " + day.replace("@", dayOfTime) + " || " + time
                        + " ELSE @ / 1000.0 END, 'auto')")
                .replace("@", expression);
    }

    @Override
    public String moment(LocalDateTime time) {
        return SORTABLE.format(time);
    }

    @Override
    public String clockQuery() {
        return "SELECT CAST(unixepoch('subsec') * 1000 AS INTEGER)";
    }

    @Override
    public @Nullable String openTransactionsQuery(boolean writersOnly) {
        return null;
    }

    @Override
    public @Nullable String hiddenTransactionsQuery() {
        return null;
    }

    @Override
    public boolean countsQuickly() {
        return true;
    }

    @Override
    public boolean blocksWriters() {
        return true;
    }
}
