package dev.millrace.console.graph;

import dev.millrace.console.cluster.topics.TopicSummary;
import dev.millrace.pipeline.declaration.Pipeline;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A page of a pipeline's graph, with the figures of the whole pipeline.
 *
 * @param local whether it is that of a run, and has no history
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
     * @param records null while it is unknown for one of them
     */
    public record TopicNode(
            String label,
            String first,
            int count,
            List<TopicSummary> topics,
            @Nullable Long records,
            @Nullable Double recordsPerSecond,
            List<String> writers,
            List<String> rejecters,
            List<String> readers) {}

    /**
     * Returns a page, or the last one if there are fewer.
     *
     * @param figures returns those of some topics that exist, by name
     */
    public static PipelineGraph of(
            LivePipeline pipeline,
            String search,
            int page,
            Function<Collection<String>, Map<String, TopicSummary>> figures) {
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
                groups.stream().map(group -> node(group, known)).toList(),
                shown,
                pages.size());
    }

    private static TopicNode node(TopicGroup group, Map<String, TopicSummary> known) {
        List<TopicSummary> topics =
                group.topics().stream().map(known::get).filter(Objects::nonNull).toList();
        boolean complete = !topics.isEmpty() && group.topics().size() <= LISTED_MAX;
        return new TopicNode(
                group.label(),
                group.topics().get(0),
                group.topics().size(),
                topics,
                complete && topics.stream().allMatch(topic -> topic.records() != null)
                        ? topics.stream()
                                .mapToLong(topic -> Objects.requireNonNull(topic.records()))
                                .sum()
                        : null,
                complete && topics.stream().allMatch(topic -> topic.recordsPerSecond() != null)
                        ? topics.stream()
                                .mapToDouble(topic -> Objects.requireNonNull(topic.recordsPerSecond()))
                                .sum()
                        : null,
                group.ends().writers(),
                group.ends().rejecters(),
                group.ends().readers());
    }
}
