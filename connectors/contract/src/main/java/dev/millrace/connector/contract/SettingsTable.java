package dev.millrace.connector.contract;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.ConfigKey;

/** Keeps the table of settings on a connector's Markdown page equal to the connector's definitions. */
public final class SettingsTable {

    private static final String BEGIN = "<!-- settings:begin -->";
    private static final String END = "<!-- settings:end -->";
    private static final String REWRITE_PROPERTY = "millrace.page";

    /** Characters that Markdown interprets. An underscore inside a word is plain text. */
    private static final Pattern MARKUP = Pattern.compile("[\\\\*|<$]|(?<!\\w)_");

    private SettingsTable() {}

    /**
     * Fails the calling test unless the page has the table between {@code <!-- settings:begin -->} and
     * {@code <!-- settings:end -->}. With the system property {@code millrace.page}, writes the table first.
     */
    public static void assertUpToDate(Path page, ConfigDef definition) throws IOException {
        if (System.getProperty(REWRITE_PROPERTY) != null) {
            rewrite(page, definition);
        }
        Class<?> test = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .getCallerClass();
        assertThat(Files.readString(page))
                .withFailMessage(
                        "%s has a stale table of settings: rewrite it with"
                                + " mvn test -Dtest=%s -Dsurefire.failIfNoSpecifiedTests=false -D%s",
                        page, test.getNestHost().getSimpleName(), REWRITE_PROPERTY)
                .isEqualToNormalizingNewlines(withTable(page, definition));
    }

    /** Returns the settings of some definitions without those that another page lists. */
    public static ConfigDef without(ConfigDef elsewhere, ConfigDef... definitions) {
        ConfigDef own = new ConfigDef();
        Stream.of(definitions)
                .flatMap(definition -> definition.configKeys().values().stream())
                .filter(key -> !elsewhere.names().contains(key.name))
                .forEach(own::define);
        return own;
    }

    static void rewrite(Path page, ConfigDef definition) throws IOException {
        Files.writeString(page, withTable(page, definition));
    }

    private static String withTable(Path page, ConfigDef definition) throws IOException {
        String text = Files.readString(page);
        int begin = text.indexOf(BEGIN);
        int end = text.indexOf(END);
        if (begin < 0 || end < begin) {
            throw new AssertionError(page + " has no place for the settings: add the lines " + BEGIN + " and " + END);
        }
        return text.substring(0, begin) + BEGIN + "\n\n" + table(definition) + "\n" + text.substring(end);
    }

    /** Lists required settings first, then the others by importance, each group in the order of its definitions. */
    private static String table(ConfigDef definition) {
        return definition.configKeys().values().stream()
                .filter(key -> !key.internalConfig)
                .sorted(Comparator.comparing(ConfigKey::hasDefault).thenComparing(key -> key.importance))
                .map(key -> "| `" + key.name + "` | " + defaultValue(key) + " | " + meaning(key) + " |\n")
                .collect(Collectors.joining("", "| setting | default | meaning |\n|---|---|---|\n", ""));
    }

    private static String defaultValue(ConfigKey key) {
        if (!key.hasDefault()) {
            return "*required*";
        }
        String text = ConfigDef.convertToString(key.defaultValue, key.type);
        return text == null || text.isEmpty() ? "" : "`" + text.replace("|", "\\|") + "`";
    }

    private static String meaning(ConfigKey key) {
        assertThat(key.documentation)
                .withFailMessage("%s has no description: add one to its definition", key.name)
                .isNotBlank();
        return MARKUP.matcher(key.documentation.strip().replaceAll("\\s+", " ")).replaceAll("\\\\$0");
    }
}
