package dev.millrace.connector.jdbc.h2;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The parts of an H2 URL, split as H2 does: the database, then settings after semicolons. A backslash in a setting keeps
 * the next character.
 *
 * @param database everything before the first semicolon; never contains a password
 */
record H2Url(String database, List<Setting> settings) {

    /**
     * A setting.
     *
     * @param written as it stands in the URL
     * @param name in upper case
     */
    record Setting(String written, String name, String value) {}

    /** Settings whose value is SQL or a class to load. */
    private static final Set<String> RUNNING_CODE = Set.of(
            "INIT",
            "DATABASE_EVENT_LISTENER",
            "JAVA_OBJECT_SERIALIZER",
            "DEFAULT_TABLE_ENGINE",
            "AUTHENTICATOR",
            "AUTHREALM");

    private static final Set<String> CREDENTIALS = Set.of("USER", "PASSWORD");

    static H2Url of(String url) {
        int end = url.indexOf(';');
        if (end < 0) {
            return new H2Url(url, List.of());
        }
        List<Setting> settings = new ArrayList<>();
        int start = end + 1;
        for (int i = start; i <= url.length(); i++) {
            if (i == url.length() || url.charAt(i) == ';') {
                if (i > start) {
                    settings.add(setting(url.substring(start, i)));
                }
                start = i + 1;
            } else if (url.charAt(i) == '\\' && i + 1 < url.length()) {
                i++;
            }
        }
        return new H2Url(url.substring(0, end), settings);
    }

    private static Setting setting(String written) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < written.length(); i++) {
            if (written.charAt(i) == '\\' && i + 1 < written.length()) {
                i++;
            }
            text.append(written.charAt(i));
        }
        int equals = text.indexOf("=");
        return equals < 0
                ? new Setting(written, upper(text.toString()), "")
                : new Setting(written, upper(text.substring(0, equals)), text.substring(equals + 1));
    }

    private static String upper(String name) {
        return name.strip().toUpperCase(Locale.ROOT);
    }

    /** Returns the value of a setting, or null. */
    @Nullable
    String value(String name) {
        return settings.stream()
                .filter(setting -> setting.name().equals(name))
                .map(Setting::value)
                .findFirst()
                .orElse(null);
    }

    String without(String name) {
        return database
                + settings.stream()
                        .filter(setting -> !setting.name().equals(name))
                        .map(setting -> ";" + setting.written())
                        .collect(Collectors.joining());
    }

    /**
     * Returns the first setting that runs SQL or loads a class, or null. H2 puts most values unchanged into a SET
     * statement, where a parenthesis calls a function, such as one that writes files.
     */
    @Nullable
    String runningCode() {
        return settings.stream()
                .filter(setting -> !CREDENTIALS.contains(setting.name()))
                .filter(setting -> RUNNING_CODE.contains(setting.name())
                        || setting.value().indexOf('(') >= 0
                        || setting.value().indexOf(';') >= 0)
                .map(Setting::name)
                .findFirst()
                .orElse(null);
    }
}
