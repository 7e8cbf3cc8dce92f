package dev.millrace.streams.kafka.plan;

import java.util.Map;
import java.util.Objects;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.processor.internals.InternalTopologyBuilder;
import org.apache.kafka.streams.processor.internals.ProcessorNode;
import org.apache.kafka.streams.processor.internals.ProcessorTopology;
import org.apache.kafka.streams.processor.internals.SinkNode;
import org.apache.kafka.streams.processor.internals.StaticTopicNameExtractor;
import org.jspecify.annotations.Nullable;

/** A topology of Kafka Streams with its settings applied. It builds the nodes and stores of tasks. Any thread. */
public final class KafkaTopology {

    private final InternalTopologyBuilder builder;
    private final StreamsConfig config;
    private volatile KafkaTopics topics;
    private @Nullable ProcessorTopology unusedNodes;

    public KafkaTopology(Topology topology, StreamsConfig config) {
        this.builder = (InternalTopologyBuilder) KafkaInternals.field(topology, "internalTopologyBuilder");
        this.config = config;
        builder.rewriteTopology(config);
        this.unusedNodes = builder.buildTopology(); // The builder learns its changelogs by building.
        this.topics = new KafkaTopics(builder, config, Map.of());
    }

    /** Gives internal topics other names on the broker. Call it once, before any task is built. */
    @SuppressWarnings("unchecked")
    public void rename(Map<String, String> renamed) {
        if (renamed.isEmpty()) {
            return;
        }
        topics = topics.withNames(renamed);
        var changelogs = (Map<String, String>) KafkaInternals.field(builder, "storeToChangelogTopic");
        var stores = (Map<String, String>) KafkaInternals.field(builder, "changelogTopicToStore");
        changelogs.replaceAll((store, name) -> renamed.getOrDefault(name, name));
        changelogs.forEach((store, topic) -> stores.put(topic, store));
    }

    /** Builds the nodes and stores for a task of a sub-topology. */
    public ProcessorTopology build(int subTopology) {
        ProcessorTopology nodes = builder.buildSubtopology(subTopology);
        for (ProcessorNode<?, ?, ?, ?> node : nodes.processors()) {
            if (node instanceof SinkNode
                    && KafkaInternals.field(node, "topicExtractor") instanceof StaticTopicNameExtractor<?, ?> fixed) {
                KafkaInternals.setField(
                        node, "topicExtractor", new StaticTopicNameExtractor<>(topics.onBroker(fixed.topicName)));
            }
        }
        return nodes;
    }

    /** Returns new nodes of all sub-topologies. The first call builds none, since tests count the calls of their suppliers. */
    public synchronized ProcessorTopology buildWhole() {
        ProcessorTopology nodes = Objects.requireNonNullElseGet(unusedNodes, builder::buildTopology);
        unusedNodes = null;
        return nodes;
    }

    public InternalTopologyBuilder builder() {
        return builder;
    }

    public StreamsConfig config() {
        return config;
    }

    public KafkaTopics topics() {
        return topics;
    }
}
