package dev.millrace.connector.jdbc.source.dialect;

import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads SQLite, where any column may hold any value. A moment is text, a Julian day, or seconds or milliseconds since 1970. */
final class SqliteSourceDialect implements SourceDialect {

    /** As seconds this is the year 5138, as milliseconds 1973. */
    private static final long SECONDS_MAX = 100_000_000_000L;

    private static final double JULIAN_DAY_MAX = 5_373_484.5;
    private static final double JULIAN_DAY_OF_1970 = 2_440_587.5;
    private static final DateTimeFormatter SORTABLE =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS", Locale.ROOT);

    /** The first of these words in the declared type decides. */
    private static final List<Map.Entry<Pattern, ValueKind>> KINDS = List.of(
            Map.entry(Pattern.compile("JSON"), ValueKind.JSON),
            Map.entry(Pattern.compile("BOOL"), ValueKind.BOOLEAN),
            Map.entry(Pattern.compile("INT"), ValueKind.INT64),
            Map.entry(Pattern.compile("BLOB|BINARY"), ValueKind.BYTES),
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
    public @Nullable Object read(ResultSet row, int column, ValueKind kind) throws SQLException {
        Object stored = row.getObject(column);
        if (stored == null || stored instanceof byte[]) {
            return stored;
        }
        Object value = stored instanceof Integer number ? (Object) number.longValue() : stored;
        return switch (kind) {
            case BOOLEAN -> value instanceof Long number ? LooseValues.bool(number) : value;
            case DECIMAL ->
                value instanceof Number number && Double.isFinite(number.doubleValue())
                        ? new BigDecimal(number.toString())
                        : value;
            case TEXT, JSON -> value.toString();
            case TIME -> value instanceof String text ? LooseValues.time(text) : value;
            case DATE, TIMESTAMP -> dated(value, kind);
            default -> value;
        };
    }

    private static Object dated(Object value, ValueKind kind) {
        Object moment = value instanceof Number number
                ? instant(number).atOffset(ZoneOffset.UTC)
                : LooseValues.dated(value.toString());
        return kind == ValueKind.TIMESTAMP && moment instanceof LocalDate date ? date.atStartOfDay() : moment;
    }

    private static Instant instant(Number number) {
        double value = number.doubleValue();
        if (number instanceof Double && value >= 0 && value < JULIAN_DAY_MAX) {
            return Instant.ofEpochMilli(Math.round((value - JULIAN_DAY_OF_1970) * TimeUnit.DAYS.toMillis(1)));
        }
        return Instant.ofEpochMilli(Math.round(Math.abs(value) > (double) SECONDS_MAX ? value : value * 1000));
    }

    @Override
    public boolean enforcesTypes() {
        return false;
    }

    @Override
    public String sortableMoment(String expression) {
        return "strftime('%Y-%m-%d %H:%M:%f', CASE WHEN abs(" + expression + ") > " + SECONDS_MAX + " THEN "
                + expression + " / 1000.0 ELSE " + expression + " END, 'auto')";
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
}
