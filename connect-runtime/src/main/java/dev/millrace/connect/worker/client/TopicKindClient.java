package dev.millrace.connect.worker.client;

import static java.util.Objects.requireNonNull;

import dev.millrace.connect.deploy.TopicKind;
import dev.millrace.connect.task.source.TopicCreationRules;
import dev.millrace.connect.worker.storage.Futures;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.connect.errors.ConnectException;

/** Reads and changes the {@link TopicKind} of topics. Not thread-safe. */
public final class TopicKindClient implements AutoCloseable {
    /** A reader needs each version of a row to end its steps at positions. It may lag by this hour. */
    public static final String COMPACTION_LAG_MS = "3600000";

    /** The records that are looked at for keys, at each end of a topic. */
    private static final int SAMPLE = 100;

    /** Kafka's default, for brokers that don't tell theirs. */
    private static final long RETENTION_MS = TimeUnit.DAYS.toMillis(7);

    private static final Map<String, TimeUnit> BROKER_RETENTION = Map.of(
            "log.retention.ms", TimeUnit.MILLISECONDS,
            "log.retention.minutes", TimeUnit.MINUTES,
            "log.retention.hours", TimeUnit.HOURS);

    /**
     * The settings of a topic.
     *
     * @param own those that are not the broker's defaults
     * @param defaultRetentionMs the time for which the broker keeps the records of other topics; negative for no limit
     */
    public record Settings(Map<String, String> own, long defaultRetentionMs) {}

    private final Admin admin;
    private final BoundedReader reader;

    /** @param reader is closed with this client */
    public TopicKindClient(Admin admin, BoundedReader reader) {
        this.admin = admin;
        this.reader = reader;
    }

    /** Returns the kind with which a source creates a topic. */
    public static Optional<TopicKind> createdBy(Map<String, String> source, String topic) {
        return TopicCreationRules.isUsedBy(source)
                ? Optional.ofNullable(TopicCreationRules.of(source).topic(topic).configs())
                        .flatMap(TopicKind::of)
                : Optional.empty();
    }

    /**
     * Returns the settings of topics.
     *
     * @param unknown receives each topic whose settings can't be read
     */
    public Map<String, Settings> settings(Collection<String> topics, BiConsumer<String, ConnectException> unknown) {
        Map<String, Settings> found = new HashMap<>();
        admin.describeConfigs(
                        topics.stream().map(TopicKindClient::resource).toList(),
                        new DescribeConfigsOptions().includeSynonyms(true))
                .values()
                .forEach((topic, answer) -> {
                    try {
                        found.put(topic.name(), settings(Futures.get(answer, "describe topic " + topic.name())));
                    } catch (ConnectException e) {
                        unknown.accept(topic.name(), e);
                    }
                });
        return found;
    }

    private static Settings settings(Config config) {
        ConfigEntry retention = config.get(TopicConfig.RETENTION_MS_CONFIG);
        List<ConfigEntry.ConfigSynonym> layers = retention == null ? List.of() : retention.synonyms();
        return new Settings(
                config.entries().stream()
                        .filter(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG
                                && entry.value() != null)
                        .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value)),
                layers.stream()
                        .filter(layer -> BROKER_RETENTION.containsKey(layer.name()) && layer.value() != null)
                        .findFirst()
                        .map(layer -> requireNonNull(BROKER_RETENTION.get(layer.name()))
                                .toMillis(Long.parseLong(layer.value().strip())))
                        .orElse(RETENTION_MS));
    }

    /** Returns {@code TABLE} for {@code ROWS} in a topic whose first and last records have keys, and else the given kind. */
    public TopicKind resolve(String topic, TopicKind kind) {
        return kind == TopicKind.ROWS && hasKeys(topic) ? TopicKind.TABLE : kind;
    }

    private boolean hasKeys(String topic) {
        var keys = new Keys();
        for (TopicPartition partition : reader.partitions(topic)) {
            List<TopicPartition> one = List.of(partition);
            long start = requireNonNull(reader.starts(one).get(partition));
            long end = requireNonNull(reader.ends(one).get(partition));
            for (long from : end - start > SAMPLE ? List.of(start, end - SAMPLE) : List.of(start)) {
                reader.read(partition, from, record -> {
                    keys.some |= record.key() != null;
                    keys.lacking |=
                            record.key() == null && record.value() != null; // An empty table has a record without both.
                    return record.offset() < from + SAMPLE;
                });
            }
        }
        return keys.some && !keys.lacking;
    }

    private static final class Keys {
        boolean some;
        boolean lacking;
    }

    /** Gives a topic the settings of a kind, in one step. */
    public void change(String topic, TopicKind kind) {
        List<AlterConfigOp> changes = TopicKind.SETTINGS.stream()
                .map(name -> new AlterConfigOp(
                        new ConfigEntry(name, kind.config().get(name)),
                        kind.config().containsKey(name) ? AlterConfigOp.OpType.SET : AlterConfigOp.OpType.DELETE))
                .toList();
        alter(topic, changes);
    }

    private void alter(String topic, List<AlterConfigOp> changes) {
        Futures.get(
                admin.incrementalAlterConfigs(Map.of(resource(topic), changes)).all(), "change topic " + topic);
    }

    /** Keeps compaction from replacing the rows of a position that still holds, unless the topic has a lag of its own. */
    public void delayCompaction(String topic, Settings present) {
        String lag = TopicConfig.MIN_COMPACTION_LAG_MS_CONFIG;
        if (!present.own().containsKey(lag) && !present.own().containsKey(TopicConfig.MAX_COMPACTION_LAG_MS_CONFIG)) {
            alter(topic, List.of(new AlterConfigOp(new ConfigEntry(lag, COMPACTION_LAG_MS), AlterConfigOp.OpType.SET)));
        }
    }

    private static ConfigResource resource(String topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic);
    }

    @Override
    public void close() {
        reader.close();
    }
}
