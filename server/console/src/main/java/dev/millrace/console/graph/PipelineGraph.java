package dev.millrace.console.graph;

import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.operations.cluster.Sums;
import dev.millrace.operations.cluster.topics.TopicSummary;
import dev.millrace.operations.connectors.Health;
import dev.millrace.pipeline.declaration.Pipeline;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A page of a pipeline's graph, with the figures of the whole pipeline.
 *
 * @param local whether it has no history, as that of a run
 * @param members all parts, for actions
 * @param views the titles of its queries
 * @param page counts from 0
 */
public record PipelineGraph(
        PipelineSummary summary,
        boolean local,
        List<Member> members,
        List<String> views,
        List<Part> parts,
        List<TopicNode> topics,
        int page,
        int pages) {

    /** A larger group has figures for its first topics only, and no sums. */
    static final int LISTED_MAX = 500;

    public record Member(String name, Health.State state) {}

    /**
     * A topic, or a group of topics.
     *
     * @param count the number of its topics, also those that are not listed
     * @param topics the listed ones that exist
     * @param size its records, without settled dead letters; null while it is unknown for one of them
     */
    public record TopicNode(
            String label,
            String first,
            int count,
            List<TopicSummary> topics,
            RecordCounts.@Nullable Count size,
            @Nullable Double recordsPerSecond,
            List<String> writers,
            List<String> rejecters,
            List<String> readers) {}

    /**
     * Returns a page, or the last one if there are fewer.
     *
     * @param figures returns those of some topics that exist, by name
     * @param counts returns the records of a topic, given the parts whose queue it is
     */
    public static PipelineGraph of(
            LivePipeline pipeline,
            String search,
            int page,
            Function<Collection<String>, Map<String, TopicSummary>> figures,
            BiFunction<TopicSummary, List<String>, RecordCounts.@Nullable Count> counts) {
        List<List<Part>> pages = Pages.of(pipeline.parts(), search);
        int shown = Math.max(0, Math.min(page, pages.size() - 1));
        List<TopicGroup> groups = TopicGroup.of(pages.get(shown));
        Map<String, TopicSummary> known = figures.apply(groups.stream()
                .flatMap(group -> group.topics().stream().limit(LISTED_MAX))
                .toList());
        return new PipelineGraph(
                PipelineSummary.of(pipeline),
                pipeline.local(),
                pipeline.parts().stream()
                        .map(part -> new Member(part.name(), part.health().state()))
                        .toList(),
                pipeline.views().stream().map(Pipeline.View::title).toList(),
                pages.get(shown),
                groups.stream()
                        .map(group -> node(
                                group,
                                pipeline.parts(),
                                known,
                                topic -> counts.apply(topic, group.ends().rejecters())))
                        .toList(),
                shown,
                pages.size());
    }

    private static TopicNode node(
            TopicGroup group,
            List<Part> parts,
            Map<String, TopicSummary> known,
            Function<TopicSummary, RecordCounts.@Nullable Count> counts) {
        List<TopicSummary> topics =
                group.topics().stream().map(known::get).filter(Objects::nonNull).toList();
        boolean complete = !topics.isEmpty() && group.topics().size() <= LISTED_MAX;
        return new TopicNode(
                group.label(),
                group.topics().get(0),
                group.topics().size(),
                topics,
                complete ? size(group, topics, counts) : null,
                complete ? rate(group, topics, parts) : null,
                group.ends().writers(),
                group.ends().rejecters(),
                group.ends().readers());
    }

    /** The growth of offsets includes the markers of transactions, so sources that write only here know better. */
    private static @Nullable Double rate(TopicGroup group, List<TopicSummary> topics, List<Part> parts) {
        List<Part> writers = parts.stream()
                .filter(part -> group.ends().writers().contains(part.name()))
                .toList();
        double written = writers.stream()
                .mapToDouble(part -> part.throughput().recordsPerSecond())
                .sum();
        if (written > 0
                && writers.stream()
                        .allMatch(part -> part.type() == ConnectorType.SOURCE
                                && part.wiring().outputs().size()
                                        == group.topics().size())) {
            return written;
        }
        return topics.stream().allMatch(topic -> topic.recordsPerSecond() != null)
                ? topics.stream()
                        .mapToDouble(topic -> Objects.requireNonNull(topic.recordsPerSecond()))
                        .sum()
                : null;
    }

    private static RecordCounts.@Nullable Count size(
            TopicGroup group, List<TopicSummary> topics, Function<TopicSummary, RecordCounts.@Nullable Count> counts) {
        if (group.topics().size() == 1) {
            return counts.apply(topics.get(0));
        }
        Long offsets = Sums.of(topics, TopicSummary::records);
        if (offsets == null || offsets > RecordCounts.OFFSETS_MAX) {
            return offsets == null ? null : new RecordCounts.Count(offsets, false, false);
        }
        // In many small topics, the markers of transactions are a large part of the offsets.
        List<RecordCounts.Count> each =
                topics.stream().map(counts).filter(Objects::nonNull).toList();
        if (each.size() < topics.size()) {
            return null;
        }
        return new RecordCounts.Count(
                each.stream().mapToLong(RecordCounts.Count::records).sum(),
                each.stream().allMatch(RecordCounts.Count::exact),
                each.stream().anyMatch(RecordCounts.Count::ofTable));
    }
}
