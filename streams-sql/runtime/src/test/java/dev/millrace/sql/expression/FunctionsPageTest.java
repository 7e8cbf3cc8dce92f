package dev.millrace.sql.expression;

import static dev.millrace.testing.Markdown.codes;
import static dev.millrace.testing.Markdown.header;
import static dev.millrace.testing.Markdown.row;
import static java.util.stream.Collectors.joining;

import dev.millrace.rows.type.ValueType;
import dev.millrace.testing.GeneratedPage;
import dev.millrace.testing.Markdown;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates the lists of docs/sql/functions.md. */
class FunctionsPageTest {

    private static final Path PAGE = Path.of("../../docs/sql/functions.md");

    /** The planner calls these, and a query has other syntax for them. */
    private static final Set<String> INTERNAL = Set.of(
            "row",
            "field",
            "item",
            "cast",
            "jsonb",
            "single_value",
            "sort_key",
            "comparison_key",
            "key_and_value",
            "value_of_key",
            "cents of",
            "interval of",
            "months of",
            "days of",
            "time of",
            "error of",
            "variance_of",
            "stddev_of");

    private static final Map<String, String> SPELLINGS = Map.of("similar", "SIMILAR TO", "array", "ARRAY[…]");
    private static final String KEYWORDS = "and|or|not|in|case|collate|i?like|= any|is .*";

    @Test
    void the_list_of_types_is_up_to_date() throws IOException {
        // A duration is an interval to a query.
        List<ValueType> kinds = Stream.of(ValueType.values())
                .filter(kind -> kind != ValueType.DURATION && !Types.names(kind).isEmpty())
                .toList();
        var table = new StringBuilder(header("type, and its other names", "converts without a cast to"));
        for (ValueType kind : kinds) {
            Stream<String> wider = kinds.stream()
                    .filter(other -> other != kind && Types.widens(kind, other))
                    .sorted((one, other) -> one == other ? 0 : Types.widens(one, other) ? -1 : 1)
                    .map(other -> Types.names(other).get(0));
            table.append(row(codes(Types.names(kind).stream()), codes(wider)));
        }

        GeneratedPage.assertBlockUpToDate(PAGE, "types", table.toString());
    }

    @Test
    void the_list_of_functions_is_up_to_date() throws IOException {
        String table = header("for", "operators and functions")
                + Stream.of(Family.values()).map(FunctionsPageTest::rowOf).collect(joining())
                + row(
                        "[the present](queries.md#recent-rows)",
                        spelled(Now.TYPES.keySet().stream().sorted()))
                + row("rows, in `FROM`", spelled(Functions.setNames().stream().sorted()));
        Stream<String> changing = Functions.names().stream()
                .filter(name -> Family.names().noneMatch(name::equals) && !Now.TYPES.containsKey(name))
                .sorted();

        GeneratedPage.assertBlockUpToDate(
                PAGE,
                "functions",
                table + "\nThese are refused, since their values change while the rows stay the same: "
                        + codes(changing) + ".\n");
    }

    private static String rowOf(Family family) {
        return switch (family) {
            case LOGIC -> rowOf("logic and comparing", LogicFunctions.NAMES);
            case NUMBERS -> rowOf("numbers", NumberFunctions.NAMES);
            case TEXT -> rowOf("text and bytes", TextFunctions.NAMES);
            case PATTERNS -> rowOf("patterns", PatternFunctions.NAMES);
            case TIMES -> rowOf("times", TimeFunctions.NAMES);
            case JSON -> rowOf("JSON", JsonFunctions.NAMES);
            case DOCUMENTS -> rowOf("making JSON", JsonForms.NAMES);
            case NESTED -> rowOf("arrays", NestedFunctions.NAMES);
        };
    }

    private static String rowOf(String purpose, String names) {
        return row(
                purpose,
                spelled(Stream.of(names.split(",\\s"))
                        .filter(name -> !Functions.setNames().contains(name))));
    }

    private static String spelled(Stream<String> names) {
        return names.filter(name -> !INTERNAL.contains(name))
                .map(name -> name.replaceFirst("^is (not )?", "is [not] "))
                .map(name ->
                        name.matches(KEYWORDS) ? name.toUpperCase(Locale.ROOT) : SPELLINGS.getOrDefault(name, name))
                .distinct()
                .map(Markdown::code)
                .collect(joining(" "));
    }
}
