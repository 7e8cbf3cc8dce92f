package dev.millrace.connect.worker.definition;

import dev.millrace.connect.job.AbstractJobConnector;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;

/**
 * The dead letter settings of a connector.
 *
 * @param topic empty for no queue
 */
public record DeadLetterSettings(
        String topic, short replicas, boolean withContext, PutMode putMode, int consecutiveMax, ReplayKey replayKey) {

    public static final String TOPIC_OF_JOB =
            AbstractJobConnector.CONFIG_PREFIX + "errors.dead.letter.queue.topic.name";
    public static final String REPLAY_KEY = "errors.deadletterqueue.replay.key";
    public static final String REPLAY_TOPICS = "errors.deadletterqueue.replay.topics";

    private static final String PUT_MODE = "errors.deadletterqueue.put.mode";
    private static final String CONSECUTIVE_MAX = "errors.deadletterqueue.put.consecutive.max";

    private static final Pattern MALFORMED_TOPIC = Pattern.compile("malformed\\.\\w+\\.topic");

    private static final ConfigDef KAFKAS = new ConfigDef()
            .define(
                    ConnectorDefinition.DLQ_TOPIC,
                    ConfigDef.Type.STRING,
                    "",
                    Importance.MEDIUM,
                    "The topic for skipped records.")
            .define(
                    ConnectorDefinition.DLQ_COPIES,
                    ConfigDef.Type.SHORT,
                    (short) 3,
                    Importance.MEDIUM,
                    "The replication factor of that topic.")
            .define(
                    ConnectorDefinition.DLQ_CONTEXT,
                    ConfigDef.Type.BOOLEAN,
                    false,
                    Importance.MEDIUM,
                    "A source always adds the error headers.");

    private static final ConfigDef PUT = new ConfigDef()
            .define(
                    PUT_MODE,
                    ConfigDef.Type.STRING,
                    "auto",
                    ConfigDef.CaseInsensitiveValidString.in("auto", "buffered", "unbuffered", "off"),
                    Importance.LOW,
                    "How the bad record of a failed write is searched for.")
            .define(
                    CONSECUTIVE_MAX,
                    ConfigDef.Type.INT,
                    10,
                    ConfigDef.Range.atLeast(1),
                    Importance.LOW,
                    "The most records in a row that failed writes move to the queue.");

    private static final ConfigDef REPLAY = new ConfigDef()
            .define(
                    REPLAY_KEY,
                    ConfigDef.Type.STRING,
                    "auto",
                    ConfigDef.CaseInsensitiveValidString.in("auto", "record_key", "none"),
                    Importance.LOW,
                    "Whether a later record of a dead letter's key replaces it (record_key), or both are kept (none).")
            .define(
                    REPLAY_TOPICS,
                    ConfigDef.Type.LIST,
                    List.of(),
                    Importance.LOW,
                    "Topics that a source's dead letters may be replayed to, beside those that it has written or names.");

    /** The identity by which a later record replaces a dead letter. */
    public enum ReplayKey {
        AUTO,
        RECORD_KEY,
        NONE
    }

    public enum PutMode {
        AUTO,
        BUFFERED,
        UNBUFFERED,
        OFF
    }

    public static DeadLetterSettings of(Map<String, String> config) {
        Map<String, String> own = new HashMap<>(config);
        own.keySet()
                .removeIf(
                        key -> !key.startsWith("errors.")); // AbstractConfig would load a connector's config.providers.
        var kafkas = new AbstractConfig(KAFKAS, own, false);
        var put = new AbstractConfig(PUT, own, false);
        return new DeadLetterSettings(
                kafkas.getString(ConnectorDefinition.DLQ_TOPIC),
                kafkas.getShort(ConnectorDefinition.DLQ_COPIES),
                kafkas.getBoolean(ConnectorDefinition.DLQ_CONTEXT),
                PutMode.valueOf(put.getString(PUT_MODE).toUpperCase(Locale.ROOT)),
                put.getInt(CONSECUTIVE_MAX),
                ReplayKey.valueOf(new AbstractConfig(REPLAY, own, false)
                        .getString(REPLAY_KEY)
                        .toUpperCase(Locale.ROOT)));
    }

    /** Returns the queue of a connector or job; empty for none. */
    public static String topicOf(Map<String, String> config) {
        return config.getOrDefault(
                        config.containsKey(AbstractJobConnector.APPLICATION_ID)
                                ? TOPIC_OF_JOB
                                : ConnectorDefinition.DLQ_TOPIC,
                        "")
                .strip();
    }

    /** Returns the topics for which a source returns malformed input as ordinary records. {@code SettingRole} defines these settings. */
    public static Set<String> topicsOfMalformedInput(Map<String, String> config) {
        return config.entrySet().stream()
                .filter(setting -> MALFORMED_TOPIC.matcher(setting.getKey()).matches())
                .map(setting ->
                        Objects.requireNonNullElse(setting.getValue(), "").strip())
                .filter(topic -> !topic.isEmpty())
                .collect(Collectors.toSet());
    }

    /** Defines the settings beyond Kafka Connect's if a config uses them, so that other validations equal Kafka Connect's. */
    static void define(ConfigDef definition, Map<String, String> config) {
        boolean sink = definition.names().contains(ConnectorDefinition.TOPICS_REGEX);
        String prefix = sink ? "errors.deadletterqueue.put" : "errors.deadletterqueue";
        if (config.keySet().stream().anyMatch(key -> key.startsWith(prefix))) {
            (sink ? PUT : KAFKAS).configKeys().values().forEach(definition::define);
        }
        if (config.keySet().stream().anyMatch(key -> key.startsWith("errors.deadletterqueue.replay"))) {
            REPLAY.configKeys().values().stream()
                    .filter(key -> !(sink && key.name.equals(REPLAY_TOPICS)))
                    .forEach(definition::define);
        }
    }
}
