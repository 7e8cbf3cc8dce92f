package dev.millrace.pipeline.graph;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Words a connector's message for the author of a source or sink, who has typed keys instead of its settings. */
public final class ShortFormWords {

    /** The key that sets bad records aside. */
    public static final String TOLERANCE = "errors: {tolerance: all}";

    private static final List<Map.Entry<Pattern, String>> OF_ALL = List.of(
            phrase("errors\\.tolerance=all (?:and|with) errors\\.deadletterqueue\\.topic\\.name", TOLERANCE),
            phrase("DELETE /connectors/([^/ ]+)/offsets", "millrace offsets reset $1"),
            phrase("PATCH /connectors/([^/ ]+)/offsets", "millrace offsets set $1"),
            setting("connection.url", "url"));

    private static final List<Map.Entry<Pattern, String>> OF_SOURCES = List.of(
            setting("cursor.column.name", "cursor"),
            setting("pk.fields", "key"),
            setting("table.patterns", "tables"),
            setting("input.path", "path"));

    private ShortFormWords() {}

    private static Map.Entry<Pattern, String> phrase(String pattern, String words) {
        return Map.entry(Pattern.compile(pattern), words);
    }

    /** Matches no part of a longer name, such as a table's. */
    private static Map.Entry<Pattern, String> setting(String name, String key) {
        return phrase("(?<![^ (])" + Pattern.quote(name) + "(?::|(?=[ ,;)]|$))", key + ":");
    }

    static String of(Account.Kind kind, String message) {
        String text = replaced(message, OF_ALL);
        return kind == Account.Kind.SOURCE ? replaced(text, OF_SOURCES) : text;
    }

    private static String replaced(String message, List<Map.Entry<Pattern, String>> phrases) {
        String text = message;
        for (Map.Entry<Pattern, String> phrase : phrases) {
            text = phrase.getKey().matcher(text).replaceAll(phrase.getValue());
        }
        return text;
    }
}
