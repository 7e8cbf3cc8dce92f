package dev.millrace.streams.plan;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Operators that are connected without a topic between them, and therefore run together. There is one task per partition of
 * the input topics.
 *
 * @param nodes parents before children
 */
public record SubTopology(int id, List<PlanNode> nodes) {

    /** Returns the topics that are read. Internal topics are without the application's id. */
    public Set<String> sourceTopics() {
        return topicsReadBy(nodes);
    }

    static Set<String> topicsReadBy(Collection<PlanNode> nodes) {
        var topics = new LinkedHashSet<String>();
        for (PlanNode node : nodes) {
            if (node.step() instanceof Step.Source source) {
                topics.addAll(source.topics());
            }
        }
        return topics;
    }

    /** Returns the topics that are written. Internal topics are without the application's id. */
    public Set<String> sinkTopics() {
        var topics = new LinkedHashSet<String>();
        for (PlanNode node : nodes) {
            if (node.step() instanceof Step.Sink sink) {
                topics.add(sink.topic());
            }
        }
        return topics;
    }

    public List<StoreSpec> stores() {
        return nodes.stream().flatMap(node -> node.step().stores().stream()).toList();
    }
}
