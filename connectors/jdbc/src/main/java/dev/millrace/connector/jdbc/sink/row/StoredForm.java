package dev.millrace.connector.jdbc.sink.row;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.SqlText;
import dev.millrace.rows.value.TimeText;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds the form in which a column will store a value, so that an expected value can be compared with the stored one. Where only the database knows that form,
 * as for an interval, this class runs a query to find it. One thread.
 */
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

    /**
     * @param isOfSource whether the values come from a column of the same type in the same kind of database, and so probably have the stored form already. For
     *     a UUID or an unknown type, this class then stops querying if the first {@link #ANSWERS_MAX} queries have all returned their value unchanged
     */
    StoredForm(Database database, ColumnType type, boolean isOfSource) {
        this.database = database;
        this.dialect = database.dialect();
        this.type = type;
        this.isOfSource = isOfSource;
    }

    /** Returns a value as the column would hold it. {@code wasList} tells whether the record had the value as a list. */
    Object of(Object value, boolean wasList) {
        if (dialect.mixesTypes()) {
            return value;
        }
        return switch (type.kind()) {
            case WHOLE_NUMBER, DECIMAL, FLOAT32, FLOAT64, BOOLEAN, BYTES, PADDED_BYTES -> value;
            case TEXT, PADDED_TEXT -> value instanceof Boolean ? cast(value) : value;
            case JSON -> value instanceof String text && dialect.types().roundsNumbersIn(text) ? cast(value) : value;
            case DATE, TIME, TIME_WITH_ZONE, TIMESTAMP, TIMESTAMP_WITH_ZONE ->
                isCommonTime(value) ? value : cast(value);
            case BITS -> value instanceof Number ? value : cast(value);
            case ENUM ->
                Objects.requireNonNullElseGet(dialect.types().storedLabel(type, value.toString()), () -> cast(value));
            case ARRAY ->
                wasList && value instanceof String text && hasPlainElements() ? withoutQuotes(text) : cast(value);
            case INTERVAL -> cast(value);
            case UUID, OTHER ->
                (isOfSource && unchangedAnswers >= ANSWERS_MAX)
                                || PLAIN_UUID.matcher(value.toString()).matches()
                        ? value
                        : cast(value);
        };
    }

    private static boolean isCommonTime(Object value) {
        return (value instanceof String text ? TimeText.parseIfValid(text) : value) instanceof Temporal time
                && (!time.isSupported(ChronoField.YEAR) || time.get(ChronoField.YEAR) > 1);
    }

    private boolean hasPlainElements() {
        ColumnType.Kind kind = Objects.requireNonNull(type.element()).kind();
        return kind == ColumnType.Kind.TEXT || kind == ColumnType.Kind.WHOLE_NUMBER;
    }

    private static String withoutQuotes(String array) {
        return QUOTED.matcher(array)
                .replaceAll(element -> NEEDS_NO_QUOTES.matcher(element.group(1)).matches() ? "$1" : "$0");
    }

    private String cast(Object value) {
        String text = value instanceof Object[] array ? Arrays.deepToString(array) : SqlText.canonical(value);
        String answer = answers.get(text);
        if (answer == null) {
            answer = database.unlessRefused(() -> ask(value).orElse(text)).orElse(text);
            unchangedAnswers = unchangedAnswers >= 0 && answer.equals(text) ? unchangedAnswers + 1 : -1;
            if (answers.size() < ANSWERS_MAX
                    && text.length() <= REMEMBERED_CHARACTERS_MAX
                    && !(value instanceof Object[])) {
                answers.put(text, answer);
            }
        }
        return answer;
    }

    private Optional<String> ask(Object value) {
        return database.call(
                handle -> new ValueStatements(handle.getConnection(), dialect).text(dialect.storedText(type), value));
    }
}
