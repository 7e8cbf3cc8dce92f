package dev.millrace.pipeline.graph;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Replaces the settings in a message with the keys by which the short form sets them. */
final class SettingKeys {

    private static final Map<String, String> OF_SOURCES = Map.of(
            "connection.url", "url",
            "input.path", "path",
            "table.patterns", "tables",
            "index.names", "tables",
            "pk.fields", "key",
            "key.fields", "key",
            "schema.generation.key.fields", "key",
            "cursor.column.name", "cursor",
            "incrementing.field.name", "cursor");

    private static final Map<String, String> OF_SINKS = Map.of(
            "connection.url", "url",
            "output.path", "path",
            "table.name.format", "table",
            "index.name.format", "table",
            "topics.regex", "from");

    /** Those of the bundled connectors. A command that talks to a worker has no plugins to ask, and files and tables have dots too. */
    private static final Set<String> NAMES = names();

    /** The settings of a column or a client, whose names no list has. */
    private static final String OPEN_NAME =
            "field\\.(?:(?! field\\.)[^=;,:\\n]){1,100}?\\.(?:type|format|optional|column|default|path|strip|decimal|thousands)|(?:producer|consumer)\\.override(?:\\.\\w+)+";

    /** A name that is no part of a path, a quotation or a table's name, and its value up to the sentence's punctuation. */
    private static final Pattern SETTING =
            Pattern.compile("(?<![^\\s(])(?<![Tt]able |topic |index |column )(?<name>(?<open>" + OPEN_NAME
                    + ")|[a-z][a-z0-9]*+(?:\\.\\w++)++)"
                    + "(?:=(?<value>\\w+\\([\\w, ]*\\)|\\S+?))?(?=[,;:.)]*(?:\\s|$))");

    private SettingKeys() {}

    private static Set<String> names() {
        try (InputStream list = Objects.requireNonNull(SettingKeys.class.getResourceAsStream("settings.txt"))) {
            return Set.of(new String(list.readAllBytes(), StandardCharsets.UTF_8)
                    .strip()
                    .split("\\s+", -1));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String replaceAll(String message, String origin) {
        Map<String, String> keys = origin.startsWith("sources.") ? OF_SOURCES : OF_SINKS;
        String config = origin + ".config: {";
        Matcher setting = SETTING.matcher(message);
        var text = new StringBuilder();
        while (setting.find()) {
            String name = setting.group("name");
            String value = setting.group("value");
            String typed = setting.group();
            if (keys.containsKey(name)) {
                typed = origin + "." + keys.get(name) + (value == null ? "" : ": " + yaml(value));
            } else if (setting.group("open") != null || NAMES.contains(name)) {
                typed = config + yaml(name) + ": " + (value == null ? "..." : yaml(value)) + "}";
            }
            setting.appendReplacement(text, Matcher.quoteReplacement(typed));
        }
        // A part has one config.
        return setting.appendTail(text).toString().replace("} and " + config, ", ");
    }

    private static String yaml(String text) {
        return text.matches("(?!(?i)null$)\\w[\\w.-]*") ? text : "'" + text.replace("'", "''") + "'";
    }
}
