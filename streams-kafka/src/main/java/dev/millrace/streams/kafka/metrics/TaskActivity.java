package dev.millrace.streams.kafka.metrics;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.processor.internals.ProcessorTopology;

/** Counts the work of a task in plain fields, until {@link TaskSensors} takes the counts. The task's thread only. */
public final class TaskActivity {

    /** Receives the events that are too rare to need batches. */
    interface Listener {

        default void onPunctuated(long durationNs) {}

        /** Announces changelog offsets to restore; a negative number withdraws them. */
        default void onRestoreRemaining(long offsets) {}

        default void onRestored(int records) {}

        default void onClose() {}
    }

    final TaskId id;
    final Map<String, Latencies> latenciesByNode = new HashMap<>();
    final Map<String, Traffic> consumedByTopic = new HashMap<>();
    final Map<String, Traffic> producedByTopic = new HashMap<>();

    Listener listener = new Listener() {};
    long processed;

    /** The time of the steps that had records, without their punctuations. */
    long processNs;

    private long stepStartNs;
    private long processedBeforeStep;

    public TaskActivity(TaskId id, ProcessorTopology nodes) {
        this.id = id;
        nodes.sources().forEach(source -> latencies(source.name()));
        nodes.terminalNodes().forEach(this::latencies);
        nodes.sinkTopics().forEach(topic -> produced(nodes.sink(topic).name(), topic));
    }

    /** Returns the latencies at a source node, or at a node without children. */
    public Latencies latencies(String node) {
        return latenciesByNode.computeIfAbsent(node, first -> new Latencies());
    }

    public Traffic consumed(String node, String topic) {
        return consumedByTopic.computeIfAbsent(topic, first -> new Traffic(node, topic, true));
    }

    /** Returns the traffic to a topic. It counts for the first node that writes the topic, as in Kafka Streams. */
    public Traffic produced(String node, String topic) {
        Traffic traffic = producedByTopic.get(topic);
        if (traffic == null) {
            traffic = new Traffic(node, topic, false);
            producedByTopic.put(topic, traffic);
        }
        return traffic;
    }

    public void beforeStep() {
        stepStartNs = System.nanoTime();
        processedBeforeStep = processed;
    }

    public void onRecord() {
        processed++;
    }

    public void afterStep() {
        if (processed != processedBeforeStep) {
            processNs += System.nanoTime() - stepStartNs;
        }
    }

    public void onPunctuated(long durationNs) {
        stepStartNs += durationNs;
        listener.onPunctuated(durationNs);
    }

    /** Changes the number of changelog offsets that are left to restore. */
    public void addRestoreRemaining(long offsets) {
        listener.onRestoreRemaining(offsets);
    }

    public void onRestored(int records) {
        listener.onRestored(records);
    }

    public void onClose() {
        listener.onClose();
    }
}
