package dev.millrace.cli.survey;

import dev.millrace.operations.cluster.Setting;
import dev.millrace.operations.cluster.topics.PartitionState;
import dev.millrace.operations.cluster.topics.TopicChanges;
import dev.millrace.operations.cluster.topics.TopicSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The text form of topics. */
public final class TopicText {
    private TopicText() {}

    public static List<String> list(List<TopicSummary> topics) {
        List<String> lines = new ArrayList<>(Cells.table(
                List.of("topic", "partitions", "replicas", "records", "size", "per second"),
                1,
                topics,
                topic -> List.of(
                        topic.name(),
                        Cells.of(topic.partitions()),
                        Cells.of(topic.replicationFactor()),
                        Cells.of(topic.records()),
                        Cells.bytes(topic.sizeBytes()),
                        Cells.rate(topic.recordsPerSecond()))));
        lines.addAll(troubles(topics));
        return lines;
    }

    /** Returns a line for partitions that lack replicas, and one for topics whose leaders are silent. */
    static List<String> troubles(List<TopicSummary> topics) {
        List<String> lines = new ArrayList<>();
        long offline = topics.stream().mapToLong(TopicSummary::offline).sum();
        long underReplicated =
                topics.stream().mapToLong(TopicSummary::underReplicated).sum();
        if (offline + underReplicated > 0) {
            lines.add("partitions without a leader: " + offline + ", under-replicated: " + underReplicated
                    + "; see millrace cluster status");
        }
        long silent = topics.stream()
                .filter(topic -> topic.partitions() != null && topic.offline() == 0 && topic.records() == null)
                .count();
        if (silent > 0) {
            lines.add("topics whose leaders do not answer: " + silent + "; see millrace cluster status");
        }
        return lines;
    }

    public static List<String> partitions(List<PartitionState> partitions) {
        return Cells.table(
                List.of("partition", "leader", "replicas", "in sync", "start", "end", "records", "size"),
                0,
                partitions,
                partition -> List.of(
                        Cells.of(partition.partition()),
                        Objects.toString(partition.leader(), "none"),
                        Cells.list(partition.replicas()),
                        Cells.list(partition.inSync()),
                        Cells.of(partition.start()),
                        Cells.of(partition.end()),
                        Cells.of(partition.records()),
                        Cells.bytes(partition.sizeBytes())));
    }

    public static List<String> settings(List<Setting> settings) {
        return Cells.table(
                List.of("setting", "value", "origin"),
                3,
                settings,
                setting -> List.of(
                        setting.name(),
                        Objects.toString(setting.value(), ""),
                        setting.changed() ? "changed" : "default"));
    }

    /** Returns {@code 12 records in 3 partitions}. */
    public static String contents(TopicChanges.Removed topic) {
        return (topic.records() == null ? "the records" : Cells.count(topic.records(), "record")) + " in "
                + Cells.count(topic.partitions(), "partition");
    }
}
