package dev.millrace.connector.jdbc.h2;

import dev.millrace.connector.jdbc.dialect.UrlSettings.Setting;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The parts of an H2 URL, split as H2 does: the database, then settings after semicolons. A backslash in a setting keeps
 * the next character.
 *
 * @param database everything before the first semicolon; never contains a password
 * @param settings with their names in upper case
 */
record H2Url(String database, List<Setting> settings) {

    /** Settings whose value is SQL or a class to load. */
    private static final Set<String> RUNNING_CODE = Set.of(
            "INIT",
            "DATABASE_EVENT_LISTENER",
            "JAVA_OBJECT_SERIALIZER",
            "DEFAULT_TABLE_ENGINE",
            "AUTHENTICATOR",
            "AUTHREALM");

    private static final Set<String> CREDENTIALS = Set.of("USER", "PASSWORD");

    private static final Pattern SETTING = Pattern.compile("(?s)(?:[^;\\\\]++|\\\\.?)++");

    static H2Url of(String url) {
        String database = url.split(";", 2)[0];
        Stream<MatchResult> settings =
                SETTING.matcher(url.substring(database.length())).results();
        return new H2Url(database, settings.map(found -> setting(found.group())).toList());
    }

    private static Setting setting(String written) {
        String[] sides = written.replaceAll("(?s)\\\\(.)", "$1").split("=", 2);
        return new Setting(written, sides[0].strip().toUpperCase(Locale.ROOT), sides.length > 1 ? sides[1] : "");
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
