package dev.millrace.sql.planner.syntax;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.calcite.sql.parser.impl.SqlParserImplConstants;

/** Decides which words are keywords. Calcite reserves hundreds of everyday names that PostgreSQL does not. */
final class Keywords {
    private static final Set<String> RESERVED = Set.of("""
            select from where group having order limit offset fetch only union intersect except all distinct as on using
            join inner outer full cross natural lateral and or not in is null true false like ilike similar to between
            symmetric case when then else end asc desc with table for any some array qualify window into isnull notnull
            """.split("\\s"));

    /** Matches the word before, the keyword, and the word behind. */
    private static final Pattern IN_CONTEXT = Pattern.compile("""
            (group|order|partition) by .*|.* partition by|.* nulls (first|last)|(nulls|fetch) (first|last|next) .*\
            |\\d+ rows? (only|fetch|\\)|;|)|.* (exists|values) \\(|\\) filter \\(|\\) over .*|.* escape [eE]?'.*\
            |.* (left|right) (outer|join)|for system_time as|with recursive .*|.* grouping sets|grouping sets \\(""");

    private static final Map<String, Integer> KINDS = new HashMap<>();

    static {
        for (int kind = 0; kind < SqlParserImplConstants.tokenImage.length; kind++) {
            KINDS.putIfAbsent(SqlParserImplConstants.tokenImage[kind].toLowerCase(Locale.ROOT), kind);
        }
    }

    private Keywords() {}

    static boolean isKeyword(String before, String word, String behind) {
        if (before.equals(".")
                || (before.equals("as")
                        && !Set.of("select", "with", "values", "table").contains(word))) {
            return false;
        }
        return RESERVED.contains(word)
                || IN_CONTEXT.matcher(before + " " + word + " " + behind).matches();
    }

    /** Returns Calcite's number for a keyword or a sign. The grammar has no place for that of an unknown one. */
    static int kindOf(String word) {
        if (word.equals("except")) {
            // The grammar's synonym. Behind a selected value, it takes EXCEPT for a list of columns to leave out.
            return SqlParserImplConstants.SET_MINUS;
        }
        return KINDS.getOrDefault('"' + word + '"', SqlParserImplConstants.BEL);
    }
}
