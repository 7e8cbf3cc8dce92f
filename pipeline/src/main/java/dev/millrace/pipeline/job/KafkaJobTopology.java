package dev.millrace.pipeline.job;

import dev.millrace.streams.plan.OperatorNode;
import dev.millrace.streams.plan.TopicLayout;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.streams.TopologyDescription;
import org.apache.kafka.streams.TopologyDescription.Node;
import org.apache.kafka.streams.TopologyDescription.Processor;
import org.apache.kafka.streams.TopologyDescription.Source;

/** Converts the description of a topology of Kafka Streams. */
final class KafkaJobTopology {

    private KafkaJobTopology() {}

    /** @param topics has the full names of the repartition topics, which the description lacks */
    static JobTopology of(TopologyDescription description, TopicLayout topics) {
        Map<String, OperatorNode> byName =
                topics.operators().stream().collect(Collectors.toMap(OperatorNode::name, node -> node));
        Stream<JobTopology.Operator> ofTasks = description.subtopologies().stream()
                .flatMap(sub -> sub.nodes().stream())
                .map(node -> {
                    OperatorNode named = Objects.requireNonNull(byName.get(node.name()));
                    return operator(node, named.reads(), named.writes());
                });
        Stream<JobTopology.Operator> global = description.globalStores().stream()
                .flatMap(store -> Stream.of(
                        operator(store.source(), store.source().topicSet(), Set.of()),
                        operator(store.processor(), Set.of(), Set.of())));
        return new JobTopology(Stream.concat(ofTasks, global).toList());
    }

    private static JobTopology.Operator operator(Node node, Set<String> reads, Set<String> writes) {
        return new JobTopology.Operator(
                node.name(),
                sorted(node.predecessors().stream().map(Node::name).toList()),
                sorted(reads),
                node instanceof Source source ? Objects.toString(source.topicPattern(), null) : null,
                sorted(writes),
                node instanceof Processor processor ? sorted(processor.stores()) : List.of());
    }

    private static List<String> sorted(Collection<String> names) {
        return names.stream().sorted().toList();
    }
}
