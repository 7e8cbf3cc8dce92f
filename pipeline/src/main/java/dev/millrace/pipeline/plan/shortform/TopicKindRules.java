package dev.millrace.pipeline.plan.shortform;

import dev.millrace.connect.deploy.TopicKind;
import dev.millrace.connect.task.source.TopicCreationRules;
import dev.millrace.connect.worker.client.TopicKindClient;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.graph.JobTopics;
import dev.millrace.pipeline.graph.PlannedTopics;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.end.KeyKind;
import dev.millrace.rows.contract.end.SourceEnd;
import dev.millrace.rows.contract.end.Topics;
import dev.millrace.streams.plan.OutputKeys;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.config.TopicConfig;

/**
 * Decides the {@link TopicKind} of the topics that a pipeline writes, unless its file has their retention. A topic with keys is compacted
 * only if that takes no record from a part that counts or appends each one.
 */
final class TopicKindRules {

    private static final String CREATION = TopicCreationRules.PREFIX + "default.";

    /** The kind is decided when all readers are known. */
    private record Written(Topics topics, Supplier<TopicKind> kind) {}

    private final List<Written> written = new ArrayList<>();
    private final List<Predicate<Topics>> readersOfEachRecord = new ArrayList<>();
    private final List<Predicate<Topics>> histories = new ArrayList<>();
    private final Set<String> tablesOfJobs = new HashSet<>();
    private final List<Topics> mirrored = new ArrayList<>();
    private final Set<String> readAgain = new HashSet<>();

    /** @param finite whether the pipeline ends; its results then stay for later runs */
    void addJobs(Collection<JobTopics> jobs, boolean finite) {
        for (JobTopics job : jobs) {
            tablesOfJobs.addAll(job.readAsTables());
            readersOfEachRecord.add(topics -> job.inputs().stream()
                            .anyMatch(input -> topics.includes(input)
                                    && !job.readAsTables().contains(input))
                    || job.inputPatterns().stream().anyMatch(topics::meets));
            job.outputs().forEach(name -> {
                Topics topic = Topics.one(name);
                written.add(new Written(topic, () -> switch (job.outputKeys().getOrDefault(name, OutputKeys.GIVEN)) {
                    case TABLE -> TopicKind.TABLE;
                    case REKEYED_TABLE -> TopicKind.ROWS;
                    default -> ofEvents(topic, finite ? TopicKind.ARCHIVE : TopicKind.EVENTS);
                }));
            });
        }
    }

    void addSource(Writer writer, SourceEnd type, Map<String, String> config) {
        KeyKind keys = Mirror.isEnabled(config) ? KeyKind.NAMED : PlannedTopics.keys(type, config);
        writer.known().forEach(topics -> written.add(new Written(topics, () -> ofSource(topics, keys))));
        if (Mirror.feedsHistory(config)) {
            addHistory(topics -> writer.known().stream().anyMatch(topics::overlaps));
        }
        if (Mirror.isEnabled(config) && config.containsKey(type.urlSetting())) {
            mirrored.addAll(writer.known());
        }
    }

    /** Adds a reader that appends records, or whose use of keys is not known. */
    void addAppending(Subscription sink) {
        addAppending(sink::reads);
    }

    void addAppending(Predicate<Topics> reads) {
        readersOfEachRecord.add(reads);
    }

    /** Adds a sink that needs each version of a row, however long it is down. */
    void addHistory(Predicate<Topics> reads) {
        histories.add(reads);
        addAppending(reads);
    }

    /** Adds a topic that a sink reads from its beginning at each start, for the last row of each key. */
    void addReadAgain(String topic) {
        readAgain.add(topic);
    }

    /** Adds a topic of bad records, which are the only copies of their rows. */
    void addDeadLetters(String topic) {
        written.add(new Written(Topics.one(topic), () -> TopicKind.ARCHIVE));
    }

    private TopicKind ofSource(Topics topics, KeyKind keys) {
        return switch (keys) {
            case EVENTS, NONE -> ofEvents(topics, TopicKind.EVENTS);
            case UNIQUE, PRIMARY -> isShared(topics) ? unlessEachCounts(topics, TopicKind.ROWS) : TopicKind.ROWS;
            case NAMED -> unlessEachCounts(topics, TopicKind.TABLE);
            case OPTIONAL -> unlessEachCounts(topics, TopicKind.ROWS);
        };
    }

    /** Rows of different tables may have equal keys. A source that routes its records may merge its own tables. */
    private boolean isShared(Topics topics) {
        return topics.equals(Topics.ANY)
                || written.stream()
                                .filter(each -> each.topics().overlaps(topics))
                                .count()
                        > 1;
    }

    /** A job may take the keys of its table from the values, so the keys of the topic say nothing. */
    private TopicKind ofEvents(Topics topics, TopicKind usual) {
        return tablesOfJobs.stream().anyMatch(topics::includes) ? TopicKind.ARCHIVE : usual;
    }

    private TopicKind unlessEachCounts(Topics topics, TopicKind compacted) {
        return countsEachRecord(topics) ? TopicKind.ARCHIVE : compacted;
    }

    private boolean countsEachRecord(Topics topics) {
        return readersOfEachRecord.stream().anyMatch(reads -> reads.test(topics));
    }

    /** Returns the topics, each with the settings of its kind. */
    Map<String, Pipeline.Topic> complete(Map<String, Pipeline.Topic> topics) {
        Map<String, Pipeline.Topic> completed = new LinkedHashMap<>(topics);
        completed.replaceAll((name, topic) -> {
            Map<String, String> config = new LinkedHashMap<>(topic.config());
            if (TopicKind.isOpenIn(config)) {
                kindOf(name).ifPresent(kind -> config.putAll(kind.config()));
                if (mirrored.stream().anyMatch(each -> each.includes(name))) {
                    config.putIfAbsent(TopicConfig.MIN_COMPACTION_LAG_MS_CONFIG, TopicKindClient.COMPACTION_LAG_MS);
                }
            } else if (readAgain.contains(name)) {
                config.putIfAbsent(TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_COMPACT);
            }
            return new Pipeline.Topic(topic.partitions(), topic.replicationFactor(), config);
        });
        return completed;
    }

    /** A family's prefix may begin the names of other parts' topics too, so it counts last. */
    private Optional<TopicKind> kindOf(String name) {
        if (histories.stream().anyMatch(reads -> reads.test(Topics.one(name)))) {
            return Optional.of(TopicKind.ARCHIVE);
        }
        if (readAgain.contains(name)) {
            return Optional.of(TopicKind.TABLE);
        }
        return kindOf(topics -> topics.isOne() && topics.includes(name))
                .or(() -> kindOf(topics -> topics.includes(name)));
    }

    private Optional<TopicKind> kindOf(Predicate<Topics> selected) {
        return written.stream()
                .filter(each -> selected.test(each.topics()))
                .map(each -> each.kind().get())
                .reduce(TopicKind::and);
    }

    /** Returns whether all readers of a source keep one row for each key. */
    boolean takeRepeats(SourceDraft source) {
        return !source.topics().isEmpty()
                && !PlannedTopics.changesKeys(source.config())
                && source.topics().stream().noneMatch(this::countsEachRecord);
    }

    /** Has a source create those of its topics that the pipeline can't declare: a cluster may create none by itself. */
    void addTo(SourceDraft source) {
        if (source.possibleTopics().stream().allMatch(Topics::isOne)) {
            return;
        }
        source.set(ShortForm.PARTITIONS, "-1");
        source.set(CREATION + "replication.factor", "-1");
        if (Mirror.isEnabled(source.config())) {
            source.set(CREATION + TopicConfig.MIN_COMPACTION_LAG_MS_CONFIG, TopicKindClient.COMPACTION_LAG_MS);
        }
        source.topicConfig().forEach((name, value) -> source.set(CREATION + name, value));
        if (TopicKind.isOpenIn(ConnectorDefinition.withPrefix(CREATION, source.config()))) {
            kindOf(source.topics()::contains)
                    .orElseGet(() -> ofSource(Topics.ANY, source.keys()))
                    .config()
                    .forEach((name, value) -> source.set(CREATION + name, value));
        }
    }
}
