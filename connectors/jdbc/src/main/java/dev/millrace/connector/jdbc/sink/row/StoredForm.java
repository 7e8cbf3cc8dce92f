package dev.millrace.connector.jdbc.sink.row;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.mysql.MySqlDialect;
import dev.millrace.connector.jdbc.postgres.PostgresText;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sqlite.SqliteDialect;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.value.TimeText;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the form in which a column will hold a value. Where only the database knows it, as for an interval, that is asked. One thread. */
final class StoredForm {

    private static final int ANSWERS_MAX = 1_000;
    private static final int REMEMBERED_CHARACTERS_MAX = 200;
    private static final Pattern PLAIN_UUID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
    private static final Pattern QUOTED = Pattern.compile("(?s)\"((?:[^\"\\\\]++|\\\\.)*+)\"");
    private static final Pattern NEEDS_NO_QUOTES = Pattern.compile("(?i)(?!null$)[^\"\\\\{},\\s]+");

    private final Database database;
    private final Dialect dialect;
    private final ColumnType type;
    private final boolean isOfSource;
    private final Map<String, String> answers = new HashMap<>();
    private int unchangedAnswers;

    /** @param isOfSource whether the values come from a column of the same type and engine, so that all or none have this form already */
    StoredForm(Database database, Dialect dialect, ColumnType type, boolean isOfSource) {
        this.database = database;
        this.dialect = dialect;
        this.type = type;
        this.isOfSource = isOfSource;
    }

    /** @param wasList whether the sink has written the value from a list */
    Object of(Object value, boolean wasList) {
        if (dialect instanceof SqliteDialect) {
            return value;
        }
        return switch (type.kind()) {
            case WHOLE_NUMBER, DECIMAL, FLOAT32, FLOAT64, BOOLEAN, BYTES, PADDED_BYTES -> value;
            case TEXT, PADDED_TEXT -> value instanceof Boolean ? cast(value) : value;
            case JSON -> value instanceof String text && dialect.types().roundsNumbersIn(text) ? cast(value) : value;
            case DATE, TIME, TIME_WITH_ZONE, TIMESTAMP, TIMESTAMP_WITH_ZONE ->
                isCommonTime(value) ? value : cast(value);
            case BITS -> value instanceof Number ? value : cast(value);
            case ENUM -> dialect instanceof MySqlDialect ? members(value.toString()) : cast(value);
            case ARRAY ->
                wasList && value instanceof String text && hasPlainElements() ? withoutQuotes(text) : cast(value);
            case INTERVAL -> cast(value);
            case OTHER ->
                (isOfSource && unchangedAnswers >= ANSWERS_MAX)
                                || PLAIN_UUID.matcher(value.toString()).matches()
                        ? value
                        : cast(value);
        };
    }

    private static boolean isCommonTime(Object value) {
        try {
            return (value instanceof String text ? TimeText.parse(text) : value) instanceof Temporal time
                    && (!time.isSupported(ChronoField.YEAR) || time.get(ChronoField.YEAR) > 1);
        } catch (ValueException e) {
            return false;
        }
    }

    private boolean hasPlainElements() {
        ColumnType.Kind kind = Objects.requireNonNull(type.element()).kind();
        return kind == ColumnType.Kind.TEXT || kind == ColumnType.Kind.WHOLE_NUMBER;
    }

    private static String withoutQuotes(String array) {
        return QUOTED.matcher(array)
                .replaceAll(element -> NEEDS_NO_QUOTES.matcher(element.group(1)).matches() ? "$1" : "$0");
    }

    /** MySQL takes the members of an ENUM or SET in any case and order, and can't cast to them. */
    private String members(String text) {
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

    private String cast(Object value) {
        String text = value instanceof Object[] array ? Arrays.deepToString(array) : PostgresText.of(value);
        String answer = answers.get(text);
        if (answer == null) {
            answer = Objects.requireNonNullElse(ask(value), text);
            unchangedAnswers = unchangedAnswers >= 0 && answer.equals(text) ? unchangedAnswers + 1 : -1;
            if (answers.size() < ANSWERS_MAX
                    && text.length() <= REMEMBERED_CHARACTERS_MAX
                    && !(value instanceof Object[])) {
                answers.put(text, answer);
            }
        }
        return answer;
    }

    /** Returns null for a value that the column refuses. */
    private @Nullable String ask(Object value) {
        return database.call(handle -> {
                    try (PreparedStatement query = handle.getConnection().prepareStatement(dialect.storedText(type))) {
                        query.setObject(1, dialect.types().parameter(value));
                        try (ResultSet result = query.executeQuery()) {
                            return Optional.ofNullable(result.next() ? result.getString(1) : null);
                        }
                    } catch (SQLException e) {
                        if (dialect.isTransient(e)) {
                            throw e;
                        }
                        return Optional.<String>empty();
                    }
                })
                .orElse(null);
    }
}
