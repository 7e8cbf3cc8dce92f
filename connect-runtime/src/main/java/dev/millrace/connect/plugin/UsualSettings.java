package dev.millrace.connect.plugin;

import dev.millrace.rows.contract.end.ConnectorEnd;
import dev.millrace.rows.contract.end.SettingRole;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The names that most makers give to the settings of their sources. They allow a guess where neither Connect's API nor an end tells. */
public final class UsualSettings {
    public static final String TOPIC_PREFIX = "topic.prefix";

    private static final Pattern NAMES_TOPIC = Pattern.compile("(.*\\.)?topic(\\.name)?");
    private static final Pattern NAMES_TABLES =
            Pattern.compile("(table|collection)\\.(whitelist|include\\.list)|index\\.names");

    private UsualSettings() {}

    /** Returns the topics in the usual settings for a source's output, and in some further ones. */
    public static Stream<String> topics(Map<String, String> config, String... further) {
        return Stream.concat(Stream.of("topic", "kafka.topic"), Stream.of(further))
                .flatMap(setting -> Stream.ofNullable(config.get(setting)))
                .flatMap(list -> Stream.of(list.split(",")))
                .map(String::strip)
                .filter(topic -> !topic.isEmpty());
    }

    /** Returns all topics that any of a source's settings may stand for. */
    public static Set<String> possibleTopics(Map<String, String> config) {
        Set<String> topics = new HashSet<>();
        String prefix = config.getOrDefault(TOPIC_PREFIX, "");
        config.forEach((setting, value) -> {
            if (NAMES_TOPIC.matcher(setting).matches()) {
                topics.add(value.strip());
            } else if (NAMES_TABLES.matcher(setting).matches()) {
                for (String table : ConnectorEnd.items(config, setting)) {
                    topics.add(prefix + table);
                    topics.add(prefix + "." + table); // Debezium's form.
                }
            } else if (setting.equals("query")) {
                topics.add(prefix);
            }
        });
        return topics;
    }

    static List<String> of(SettingRole role) {
        return switch (role) {
            case SELECTION -> List.of("connection.user", "query");
            case POLL_INTERVAL -> List.of("poll.interval.ms");
            default -> List.of();
        };
    }
}
