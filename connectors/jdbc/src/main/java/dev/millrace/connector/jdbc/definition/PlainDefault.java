package dev.millrace.connector.jdbc.definition;

import dev.millrace.connector.jdbc.definition.SqlTokens.Token;
import dev.millrace.rows.type.ValueType;
import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A default that all engines can hold: a constant, or the present time.
 *
 * @param text the constant; null for the time
 * @param isDay whether only the date of the time counts
 */
public record PlainDefault(@Nullable String text, boolean isDay) {

    private static final Pattern NOW = Pattern.compile(
            "(?i)(now|current_timestamp|localtimestamp|transaction_timestamp|current_date|curdate)(\\(\\d?\\))?|date(time)?\\('now'\\)");

    private static final SqlTokens.Syntax QUOTES = new SqlTokens.Syntax("'", false);
    private static final Pattern CASTS = Pattern.compile("[\\p{L}\\w:\" .,()]+");
    private static final int DEPTH_MAX = 4;
    private static final Pattern NUMBER = Pattern.compile("(?i)-?\\d+(\\.\\d*)?(e[-+]?\\d+)?|true|false");
    private static final Pattern TIME = Pattern.compile("(?!0000)[\\d-]{10}( [\\d:.]{8,15})?|[\\d:.]{8,15}");

    /** Returns the meaning of another engine's default; null if it is none of these. */
    public static @Nullable PlainDefault of(String sql) {
        String bare = withoutCasts(sql.strip());
        if (NOW.matcher(bare).matches()) {
            return new PlainDefault(null, sql.matches("(?is).*(current_date|curdate|::date|date\\().*"));
        }
        if (NUMBER.matcher(bare).matches()) {
            return sql.matches("(?s).*\\..*::(\\w*int|numeric\\().*") ? null : new PlainDefault(bare, false);
        }
        if (bare.matches("b'[01]'")) {
            return new PlainDefault(bare.substring(2, 3), false);
        }
        // A backslash is an escape in some engines. MySQL names the character set.
        List<Token> tokens = SqlTokens.of(bare.replaceFirst("^_\\w+'", "'"), QUOTES);
        boolean isText = tokens.size() == 1 && tokens.get(0).text().matches("(?s)'[^\\\\]*'");
        return isText ? new PlainDefault(tokens.get(0).inside(), false) : null;
    }

    private static String withoutCasts(String sql) {
        String bare = sql;
        for (int depth = 0; depth < DEPTH_MAX; depth++) {
            List<Token> tokens = SqlTokens.of(bare, QUOTES);
            int cast = SqlTokens.indexOf(tokens, "::");
            if (cast > 0
                    && CASTS.matcher(bare.substring(tokens.get(cast).start())).matches()) {
                bare = bare.substring(0, tokens.get(cast).start());
            } else if (tokens.size() == 1 && tokens.get(0).isGroup()) {
                bare = tokens.get(0).inside();
            }
        }
        return bare;
    }

    /** Returns the SQL for a column of a type; null if that takes no such default. */
    public @Nullable String sql(Engine engine, ValueType type) {
        if (text == null) {
            return switch (type) {
                case TIMESTAMP, LOCAL_TIMESTAMP -> isDay ? null : engine.currentTimestamp();
                case DATE -> "(CURRENT_DATE)";
                default -> null;
            };
        }
        Object value = switch (type) {
            case STRING, UUID -> text;
            case JSON -> engine.takesJsonDefaults() ? text : null;

            case BOOLEAN -> text.matches("(?i)[01tf]|true|false") ? (Object) text.matches("(?i)1|t|true") : null;
            case INT8, INT16, INT32, INT64, FLOAT32, FLOAT64, DECIMAL ->
                text.matches("-?\\d+(\\.\\d*)?([eE][-+]?\\d{1,2})?") ? new BigDecimal(text) : null;
            case DATE, TIME, TIMESTAMP, LOCAL_TIMESTAMP -> TIME.matcher(text).matches() ? text : null;
            default -> null;
        };
        return value == null ? null : engine.dialect().types().literal(value);
    }
}
