package dev.millrace.pipeline.job;

import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.plan.PlanNode;
import dev.millrace.streams.plan.Step;
import dev.millrace.streams.plan.StoreSpec;
import dev.millrace.streams.plan.SubTopology;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operators of a job of either API, with their topics and stores. */
public record JobTopology(List<Operator> operators) {

    /**
     * An operator. Topics have their names on the broker.
     *
     * @param pattern of the topics that a source reads besides {@code reads}
     * @param stores those that it writes or looks records up in
     */
    public record Operator(
            String name,
            List<String> parents,
            List<String> reads,
            @Nullable String pattern,
            List<String> writes,
            List<String> stores) {}

    /** Returns the names of all stores, in the order of their operators. */
    public List<String> storeNames() {
        return operators.stream()
                .flatMap(operator -> operator.stores().stream())
                .distinct()
                .toList();
    }

    static JobTopology of(InternalTopics topics) {
        List<SubTopology> all = new ArrayList<>(topics.plan().subTopologies());
        all.addAll(topics.plan().globalTables());
        return new JobTopology(all.stream()
                .flatMap(sub -> sub.nodes().stream())
                .map(node -> operator(node, topics))
                .toList());
    }

    private static Operator operator(PlanNode node, InternalTopics topics) {
        Step step = node.step();
        return new Operator(
                node.name(),
                node.parents().stream().map(PlanNode::name).distinct().toList(),
                step instanceof Step.Source source
                        ? source.topics().stream().map(topics::physical).toList()
                        : List.of(),
                null,
                step instanceof Step.Sink sink ? List.of(topics.physical(sink.topic())) : List.of(),
                Stream.concat(Stream.of(node), step.lookups().stream())
                        .flatMap(each -> each.step().stores().stream())
                        .map(StoreSpec::name)
                        .distinct()
                        .toList());
    }
}
