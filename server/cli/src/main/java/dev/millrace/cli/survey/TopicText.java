package dev.millrace.cli.survey;

import dev.millrace.cli.TextTable;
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
        var table = new TextTable("topic", "partitions", "replicas", "records", "size", "per second").figuresFrom(1);
        topics.forEach(topic -> table.add(
                topic.name(),
                topic.partitions(),
                topic.replicationFactor(),
                topic.records(),
                Cells.bytes(topic.sizeBytes()),
                Cells.rate(topic.recordsPerSecond())));
        List<String> lines = new ArrayList<>(table.lines());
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
        var table = new TextTable("partition", "leader", "replicas", "in sync", "start", "end", "records", "size")
                .figuresFrom(0);
        partitions.forEach(partition -> table.add(
                partition.partition(),
                Objects.toString(partition.leader(), "none"),
                Cells.list(partition.replicas()),
                Cells.list(partition.inSync()),
                partition.start(),
                partition.end(),
                partition.records(),
                Cells.bytes(partition.sizeBytes())));
        return table.lines();
    }

    public static List<String> settings(List<Setting> settings) {
        var table = new TextTable("setting", "value", "origin");
        settings.forEach(setting -> table.add(
                setting.name(), Objects.toString(setting.value(), ""), setting.changed() ? "changed" : "default"));
        return table.lines();
    }

    /** Returns {@code 12 records in 3 partitions}. */
    public static String contents(TopicChanges.Removed topic) {
        return (topic.records() == null ? "the records" : Cells.count(topic.records(), "record")) + " in "
                + Cells.count(topic.partitions(), "partition");
    }
}
