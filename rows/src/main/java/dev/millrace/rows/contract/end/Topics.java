package dev.millrace.rows.contract.end;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One topic, or a family of topics whose names only the running connector knows.
 *
 * @param start the topic's name, or the beginning of the family's names
 * @param family matches the family's names; null for one topic
 * @param prefix a regular expression for the text before the name of a table; empty if the topics are no tables
 */
public record Topics(String start, @Nullable String family, String prefix) {

    /** Stands for the topics of a source that routes its records. */
    public static final Topics ANY = new Topics("", ".+", "");

    public static Topics one(String name) {
        return new Topics(name, null, "");
    }

    /** Returns the topic of a table. Connectors write an underscore for each character that Kafka refuses. */
    public static Topics table(String prefix, String table) {
        return new Topics(prefix + table.replaceAll("[^a-zA-Z0-9._-]", "_"), null, literal(prefix));
    }

    /** Returns the topic that a setting names; none if it is empty. */
    public static List<Topics> in(Map<String, String> config, String setting) {
        String topic = config.getOrDefault(setting, "").strip();
        return topic.isEmpty() ? List.of() : List.of(one(topic));
    }

    /** Returns the family of all tables with a prefix; none without a prefix, since they could have any name. */
    public static List<Topics> tables(String prefix) {
        return prefix.isEmpty() ? List.of() : List.of(new Topics(prefix, literal(prefix) + ".+", literal(prefix)));
    }

    /** Returns the regular expression for a part of a topic's name. */
    public static String literal(String name) {
        return name.replace(".", "\\.");
    }

    /** Returns the regular expression for a name in which {@code *} is any text. */
    public static String glob(String pattern) {
        return pattern.replaceAll("[\\\\.^$|?+()\\[\\]{}]", "\\\\$0")
                .replace("*", ".*")
                .replace(",", "\\x2C"); // A comma would end the item of a list setting.
    }

    public boolean isOne() {
        return family == null;
    }

    public String regex() {
        return family == null ? literal(start) : family;
    }

    public boolean includes(String topic) {
        return family == null ? start.equals(topic) : topic.matches(family);
    }

    /** Returns whether a pattern matches the topic, or may match one of the family. */
    @SuppressWarnings("JdkObsolete") // Only hitEnd tells that a longer text could match.
    public boolean meets(Pattern pattern) {
        Matcher matcher = pattern.matcher(start);
        return matcher.matches() || (family != null && matcher.hitEnd());
    }

    public boolean overlaps(Topics other) {
        return other.isOne() ? includes(other.start) : meets(Pattern.compile(other.regex()));
    }

    /** Returns the name of the one topic's table, index or file. The transformation TargetName has the same rule. */
    public String target() {
        return start.replaceFirst("^(?:" + prefix + ")", "").replaceAll("[^a-zA-Z0-9]", "_");
    }

    @Override
    public String toString() {
        return family == null ? start : start + "*";
    }
}
