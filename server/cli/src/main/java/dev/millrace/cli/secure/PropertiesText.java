package dev.millrace.cli.secure;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes and edits properties as text, with their order and comments, which {@link Properties#store} loses. */
final class PropertiesText {

    private PropertiesText() {}

    static String of(Map<String, String> settings) {
        return settings.entrySet().stream()
                .map(setting -> line(setting.getKey(), setting.getValue()) + "\n")
                .collect(Collectors.joining());
    }

    /** Writes ASCII, since Kafka's tools read ISO-8859-1. */
    private static String line(String key, String value) {
        var line = new StringBuilder(key).append('=');
        value.chars()
                .forEach(letter -> line.append(
                        switch (letter) {
                            case '\\' -> "\\\\";
                            case '\n' -> "\\n";
                            default ->
                                letter < ' ' || letter > '~' ? "\\u%04x".formatted(letter) : Character.toString(letter);
                        }));
        return line.toString();
    }

    /** Returns the text with other values for those of the keys that it has. */
    static String with(String text, Map<String, String> settings) {
        String edited = text;
        for (Map.Entry<String, String> setting : settings.entrySet()) {
            // A backslash at the end of a line continues the value.
            edited = Pattern.compile("(?m)^[ \\t]*" + Pattern.quote(setting.getKey())
                            + "[ \\t]*[=:](?:[^\\\\\\r\\n]++|\\\\\\R|\\\\.)*+")
                    .matcher(edited)
                    .replaceAll(Matcher.quoteReplacement(line(setting.getKey(), setting.getValue())));
        }
        return edited;
    }

    /** Returns the value of a key; empty for none. */
    static String value(String text, String key) {
        var properties = new Properties();
        try {
            properties.load(new StringReader(text));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return properties.getProperty(key, "").strip();
    }
}
