package dev.millrace.sql.planner.syntax;

import dev.millrace.sql.plan.SqlException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Names the syntax of PostgreSQL that a query can't use. */
final class MissingSyntax {

    private static final Pattern FUNCTIONS = Pattern.compile(
            "xpath(_exists)?|xml(agg|concat|element|exists|forest|parse|pi|root|serialize|table)|jsonb?_(to_record(set)?|populate_record(set)?|object_keys|set|insert|path_\\w+)|json_(table|query|exists|object|array|objectagg|arrayagg|serialize)");

    /** Each line has a pattern of words, their name unless it is those words, and a remedy. */
    private static final List<String[]> PHRASES =
            """
            with ties; ; filter by rank() OVER (ORDER BY ...)
            for (update|share|no key update|key share); ; remove it, since a job locks no rows
            tablesample; ; filter by a key, as with id % 10 = 0
            (insert into|delete from|merge into|update(?= \\S+ set)); ; write the result with a sink
            into; SELECT INTO; write CREATE VIEW name AS SELECT
            \\[ ([^\\]]* )?:; a slice of an array; use unnest WITH ORDINALITY
            overlaps; ; compare the starts with the ends
            (i?like|!?~~?\\*?) (any|some|all); a pattern with ANY or ALL; join the tests with OR or AND
            is (not )?(json|document|normalized); ; test the text with a pattern
            (limit|offset) \\(; a computed LIMIT or OFFSET; write a number, or filter by row_number()
            array \\[ \\[; an array of arrays; use jsonb_build_array
            : ?=; a named argument; give the arguments in their order
            using [<>]; ORDER BY with USING; write ASC or DESC
            using \\( [^)]* \\) as; an alias of USING; name the columns alone
            as \\S+ array; ARRAY behind a type; write the type with []
            \\d+ ?_\\d\\w*; an underscore in a number; remove it
            (select|where|[,(=]) [@~]; @ or ~ before a value; write abs(x), or -x - 1
            (from|join|lateral) (?!unnest|generate_series|json|regexp|table)\\w+ \\( \\w+ \\(; this function in FROM; use unnest, generate_series or jsonb_each
            rows from; ; join the functions by their ORDINALITY
            (from|join) only; ONLY; remove it
            at local; ; write AT TIME ZONE 'UTC'
            variadic; ; give the arguments one by one
            (search (depth|breadth) first|cycle(?= \\S+ set)); ; keep the path in an array
            (returning|passing|on (error|empty)); ; cast or test the result of the function
            \\) \\. \\*; (...).*; name the fields
            (@ [@?]|< ->|\\^ @|\\|\\|? /); ; use a function
            \\$ \\$; a text in dollar quotes; use single quotes
            \\{ [{%#]; a template; use the files that dbt compile writes
            """.lines().map(line -> line.split("; ", -1)).toList();

    private MissingSyntax() {}

    /** Refuses a function before its arguments are read, since they have a syntax or types of their own. */
    static void refuseFunction(String name) {
        if (FUNCTIONS.matcher(name).matches()) {
            throw new SqlException(name + "() is not supported: "
                    + (name.startsWith("x")
                            ? "read XML with regexp_match, or in Java"
                            : "use -> and the functions that begin with jsonb_"));
        }
    }

    /** Returns the refusal for the words around a syntax error, if they are known. */
    static Optional<SqlException> in(List<String> words, int line) {
        String text = words.stream()
                .map(word -> Words.isText(word) || Words.isQuotedName(word) ? "'" : word)
                .collect(Collectors.joining(" ", " ", " "));
        for (String[] phrase : PHRASES) {
            Matcher found = Pattern.compile(" " + phrase[0] + " ").matcher(text);
            if (found.find()) {
                String name = phrase[1].isEmpty()
                        ? found.group().strip().toUpperCase(Locale.ROOT).replaceAll(" (?=\\W)", "")
                        : phrase[1];
                return Optional.of(new SqlException(name + " is not supported: " + phrase[2], line, null));
            }
        }
        return Optional.empty();
    }
}
