package dev.millrace.connector.jdbc.definition;

import dev.millrace.connector.jdbc.definition.SqlTokens.Token;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which SQL of a definition a sink may run. Any writer of a topic chooses that text, so it must stay within its clause, and
 * may call only functions that compute a value from their arguments, the clock or chance.
 */
public final class Fragments {

    private static final int DEPTH_MAX = 40;

    /** The words that may stand before parentheses: functions, types and keywords. */
    private static final Set<String> CALLABLE = words("""
            abs array_length ascii btrim cardinality cast ceil ceiling char_length character_length coalesce concat concat_ws convert
            curdate current_date current_time current_timestamp curtime clock_timestamp date_part date_trunc day extract floor
            gen_random_uuid greatest hex if ifnull instr isfinite json_array json_extract json_object json_type json_typeof
            json_unquote json_valid jsonb_array_length jsonb_build_array jsonb_build_object jsonb_typeof julianday lcase least left
            length localtime localtimestamp lower lpad ltrim md5 mod month now nullif num_nonnulls num_nulls octet_length position
            power rand random random_uuid regexp_like regexp_replace replace reverse right round rpad rtrim sign split_part
            statement_timestamp strftime strpos substr substring timezone to_tsvector transaction_timestamp trim trunc typeof ucase
            unixepoch upper utc_timestamp uuid uuid_to_bin uuidv4 uuidv7 daterange int4range int8range numrange tsrange tstzrange
            bigint binary bit char character date datetime decfloat decimal double enum float int integer interval mediumint numeric
            map precision real second set smallint struct time timestamp tinyint varbinary varchar varchar_ignorecase varying year
            all and any array as between case check default distinct else from in include is like not null or row then unique when where with
            key brin btree gin gist hash spgist""");

    /** Would begin a query, or name another table. */
    private static final Set<String> BANNED =
            words("select table values references next current nextval currval execute");

    private static final Set<String> CLAUSES = words("as check constraint default generated primary unique null not");
    private static final String SIGNS = "+-*/%<>=!~&|^[],.";

    private final SqlTokens.Syntax syntax;

    Fragments(SqlTokens.Syntax syntax) {
        this.syntax = syntax;
    }

    private static Set<String> words(String text) {
        return Set.of(text.split("\\s+"));
    }

    /** Returns whether text is harmless as an expression, or as the rest of a clause. */
    public boolean isHarmless(String sql) {
        // Settings of the session decide whether a backslash escapes a quote.
        return Stream.of("\\'", "\\\"", "\0").noneMatch(sql::contains) && isHarmless(sql, 0, false);
    }

    /** Returns whether text is a type or a collation, and no more. The type of an extension may have any name before its sizes. */
    public boolean isType(String sql) {
        return SqlTokens.of(sql, syntax).stream()
                .allMatch(token -> isSign(token)
                        ? "[].".contains(token.text())
                        : isHarmless(token.text()) && !CLAUSES.contains(lower(token)));
    }

    private boolean isHarmless(String sql, int depth, boolean allowsCommas) {
        int brackets = 0;
        Token before = null;
        Token second = null;
        for (Token token : SqlTokens.of(sql, syntax)) {
            brackets += token.is("[") ? 1 : token.is("]") ? -1 : 0;
            boolean harmless;
            if (token.isGroup()) {
                boolean isPrefix = before != null
                        && before.text().startsWith("`")
                        && token.text().matches("\\(\\d+\\)")
                        && syntax.escapesByBackslash();
                harmless = depth < DEPTH_MAX
                        && (isPrefix || mayCall(before, second))
                        && isHarmless(token.inside(), depth + 1, true);
            } else if (token.is(",")) {
                harmless = allowsCommas || brackets > 0;
            } else {
                harmless = isHarmless(token, before);
            }
            if (!harmless || brackets < 0) {
                return false;
            }
            second = before;
            before = token;
        }
        return brackets == 0;
    }

    private boolean mayCall(@Nullable Token name, @Nullable Token before) {
        if (name == null || name.isGroup() || isSign(name) || name.is("::")) {
            return true;
        }
        return CALLABLE.contains(lower(name)) && (before == null || !before.is("."));
    }

    private boolean isHarmless(Token token, @Nullable Token before) {
        if (token.is(".")) {
            // PostgreSQL reads (x).f as f(x).
            return before != null && !before.isGroup() && !isSign(before);
        }
        if (token.is("/") && before != null && before.is("/")) {
            return false; // A comment in H2.
        }
        if (token.isWord()) {
            return !BANNED.contains(lower(token));
        }
        return token.text().length() > 1
                ? !token.isComment()
                : isSign(token) || Character.isDigit(token.text().charAt(0));
    }

    private boolean isSign(Token token) {
        return token.text().length() == 1
                && SIGNS.contains(token.text())
                && !syntax.quotes().contains(token.text());
    }

    private static String lower(Token token) {
        return token.text().toLowerCase(Locale.ROOT);
    }
}
