package dev.millrace.testing;

import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the tables of generated pages. */
public final class Markdown {

    /** Characters that Markdown interprets. An underscore inside a word is plain text. */
    private static final Pattern MARKUP = Pattern.compile("[\\\\*<$]|(?<!\\w)_");

    private Markdown() {}

    /** Returns the first two lines of a table. */
    public static String header(String... columns) {
        return row(columns) + "|---".repeat(columns.length) + "|\n";
    }

    /** Returns a line of a table. The cells are Markdown, and may contain a bar. */
    public static String row(String... cells) {
        return Stream.of(cells).map(cell -> cell.replace("|", "\\|")).collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    /** Returns Markdown that shows plain text as it is. */
    public static String text(String plain) {
        return MARKUP.matcher(plain).replaceAll("\\\\$0");
    }

    public static String code(String text) {
        return "`" + text + "`";
    }

    /** Returns names as code, with commas between them. */
    public static String codes(Stream<String> names) {
        return names.map(Markdown::code).collect(Collectors.joining(", "));
    }
}
