package dev.millrace.streams.kafka;

import dev.millrace.streams.kafka.node.NodeEnvironment;
import dev.millrace.streams.kafka.node.NodeGraph;
import dev.millrace.streams.process.TaskGraph;
import dev.millrace.streams.process.TaskSetup;
import dev.millrace.streams.runtime.GlobalState;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.streams.errors.MissingSourceTopicException;
import org.apache.kafka.streams.processor.StateRestoreListener;
import org.apache.kafka.streams.processor.internals.ProcessorTopology;

/** The global stores of a topology of Kafka Streams. Each start reads their topics from the beginning, and reports that as their restoration. */
final class KafkaGlobalState implements GlobalState {

    private final NodeEnvironment environment;
    private final ProcessorTopology nodes;
    private final StateRestoreListener listener;
    private final Supplier<Consumer<byte[], byte[]>> consumers;
    private final Map<String, String> storesByTopic = new HashMap<>();

    KafkaGlobalState(
            NodeEnvironment environment, StateRestoreListener listener, Supplier<Consumer<byte[], byte[]>> consumers) {
        this.environment = environment;
        this.nodes = environment.topology().builder().buildGlobalStateTopology();
        this.listener = listener;
        this.consumers = consumers;
        nodes.storeToChangelogTopic().forEach((store, topic) -> storesByTopic.put(topic, store));
    }

    @Override
    public Consumer<byte[], byte[]> newConsumer() {
        return consumers.get();
    }

    @Override
    public Set<String> topics() {
        return nodes.sourceTopics();
    }

    @Override
    public RuntimeException missing(String topic) {
        return new MissingSourceTopicException(
                "Topic '" + topic + "' of a global store does not exist: create it before the start.");
    }

    @Override
    public TaskGraph open(TaskSetup setup) {
        return NodeGraph.openGlobal(environment, nodes, setup);
    }

    @Override
    public void onLoadStart(TopicPartition partition, long startOffset, long endOffset) {
        listener.onRestoreStart(partition, storeOf(partition), startOffset, endOffset);
    }

    @Override
    public void onBatchLoaded(TopicPartition partition, long lastOffset, long records) {
        listener.onBatchRestored(partition, storeOf(partition), lastOffset, records);
    }

    @Override
    public void onLoadEnd(TopicPartition partition, long records) {
        listener.onRestoreEnd(partition, storeOf(partition), records);
    }

    private String storeOf(TopicPartition partition) {
        return storesByTopic.getOrDefault(partition.topic(), partition.topic());
    }
}
