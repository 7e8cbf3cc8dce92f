package dev.millrace.connect.deploy;

import static org.apache.kafka.common.config.TopicConfig.CLEANUP_POLICY_COMPACT;
import static org.apache.kafka.common.config.TopicConfig.CLEANUP_POLICY_CONFIG;
import static org.apache.kafka.common.config.TopicConfig.DELETE_RETENTION_MS_CONFIG;
import static org.apache.kafka.common.config.TopicConfig.RETENTION_BYTES_CONFIG;
import static org.apache.kafka.common.config.TopicConfig.RETENTION_MS_CONFIG;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The contents of a pipeline's topic, which decide how long they stay. Brokers know nothing of readers, so no kind lets a broker
 * delete by time. The topic's own settings show its kind, on any brokers. Other values are the user's choice.
 */
public enum TopicKind {
    /** Records that the workers delete when they are old, and all their sinks and jobs have read them. */
    EVENTS("keep events until they are read", Map.of(RETENTION_MS_CONFIG, TopicKind.NEVER_MS)),
    /** The last value of each key. Tombstones stay long: a reader that missed one would keep the row. */
    TABLE(
            "keep the last row of each key",
            Map.of(CLEANUP_POLICY_CONFIG, CLEANUP_POLICY_COMPACT, DELETE_RETENTION_MS_CONFIG, TopicKind.TOMBSTONE_MS)),
    /** Becomes a table when its records turn out to have keys, and counts as events otherwise. Compacted topics refuse records without keys. */
    ROWS(
            "keep rows until they are read, or for good if they have keys",
            Map.of(RETENTION_MS_CONFIG, TopicKind.NEVER_MS, DELETE_RETENTION_MS_CONFIG, TopicKind.TOMBSTONE_MS)),
    /** All records, for good. */
    ARCHIVE("keep all records", Map.of(RETENTION_MS_CONFIG, "-1", DELETE_RETENTION_MS_CONFIG, TopicKind.TOMBSTONE_MS));

    /** The settings of a topic that belong to its kind. */
    public static final Set<String> SETTINGS =
            Set.of(CLEANUP_POLICY_CONFIG, RETENTION_MS_CONFIG, RETENTION_BYTES_CONFIG, DELETE_RETENTION_MS_CONFIG);

    /** About 289 years. Users write -1 or the largest number, so this value is recognizable. */
    private static final String NEVER_MS = "9111111111111";

    /** About 23 months, and as recognizable. Confluent Cloud refuses more than 60,566,400,000. */
    private static final String TOMBSTONE_MS = "60111111111";

    private final String effect;

    @SuppressWarnings("ImmutableEnumChecker") // Map.of is immutable.
    private final Map<String, String> config;

    TopicKind(String effect, Map<String, String> config) {
        this.effect = effect;
        this.config = config;
    }

    /** Returns the kind that a topic's own settings show; empty if they are the user's or the broker's. */
    public static Optional<TopicKind> of(Map<String, String> config) {
        Map<String, String> deciding = deciding(config);
        return Arrays.stream(values())
                .filter(kind -> kind.config.equals(deciding))
                .findFirst();
    }

    /** Returns whether a topic's own settings leave its retention to the broker's defaults. */
    public static boolean isOpenIn(Map<String, String> config) {
        return deciding(config).isEmpty();
    }

    private static Map<String, String> deciding(Map<String, String> config) {
        Map<String, String> deciding = new HashMap<>(config);
        deciding.keySet().retainAll(SETTINGS);
        return deciding;
    }

    public Map<String, String> config() {
        return config;
    }

    /** Returns whether the workers delete records that are old and read. */
    public boolean expires() {
        return this == EVENTS || this == ROWS;
    }

    /** Returns the effect in words, such as {@code keep all records}. */
    public String effect() {
        return effect;
    }

    /** Returns whether an existing topic with these settings of its own has to change to this kind. */
    public boolean replaces(Map<String, String> present) {
        return of(present)
                .map(kind -> kind != this && !(kind == TABLE && this == ROWS))
                .orElseGet(() -> config.entrySet().containsAll(deciding(present).entrySet()));
    }

    /** Returns the kind of a topic that has two writers. */
    public TopicKind and(TopicKind other) {
        return this == other ? this : ARCHIVE;
    }
}
