package dev.millrace.streams.kafka.metrics;

import dev.millrace.streams.process.StreamTask;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.metrics.MeasurableStat;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.common.metrics.stats.Max;
import org.apache.kafka.common.metrics.stats.Min;
import org.apache.kafka.streams.processor.internals.metrics.StreamsMetricsImpl;
import org.apache.kafka.streams.processor.internals.metrics.TaskMetrics;

/** Publishes the {@link TaskActivity} of a task as the metrics of the task, its nodes and its topics. The task's thread only. */
final class TaskSensors implements TaskActivity.Listener {

    private static final String LATENCY = "record-e2e-latency";

    final TaskActivity activity;

    private final ThreadSensors owner;
    private final StreamsMetricsImpl metrics;
    private final String thread;
    private final String id;
    private final StreamTask task;
    private final Sensor processRatio;
    private final Sensor processLatency;
    private final Sensor buffered;
    private final Sensor punctuate;
    private final Sensor restore;
    private final Sensor restoreRemaining;
    private final Map<Latencies, Sensor> latencies = new HashMap<>();
    private final Map<Traffic, TrafficSensors> topics = new HashMap<>();

    TaskSensors(
            ThreadSensors owner, StreamsMetricsImpl metrics, String thread, StreamTask task, TaskActivity activity) {
        this.owner = owner;
        this.metrics = metrics;
        this.thread = thread;
        this.id = activity.id.toString();
        this.task = task;
        this.activity = activity;
        this.processRatio = TaskMetrics.activeProcessRatioSensor(thread, id, metrics);
        this.processLatency = TaskMetrics.processLatencySensor(thread, id, metrics);
        this.buffered = TaskMetrics.activeBufferedRecordsSensor(thread, id, metrics);
        this.punctuate = TaskMetrics.punctuateSensor(thread, id, metrics);
        this.restore = TaskMetrics.restoreSensor(thread, id, metrics);
        this.restoreRemaining = TaskMetrics.restoreRemainingRecordsSensor(thread, id, metrics);
        activity.latenciesByNode.forEach((node, atNode) -> latencies.put(atNode, latencySensor(node, atNode)));
        addTopics();
    }

    private Sensor latencySensor(String node, Latencies atNode) {
        Sensor sensor = metrics.nodeLevelSensor(thread, id, node, LATENCY, Sensor.RecordingLevel.INFO);
        Map<String, MeasurableStat> statistics = Map.of("avg", atNode.average(), "min", new Min(), "max", new Max());
        statistics.forEach((suffix, statistic) -> sensor.add(
                new MetricName(
                        LATENCY + "-" + suffix,
                        StreamsMetricsImpl.PROCESSOR_NODE_LEVEL_GROUP,
                        "The time from a record's timestamp to its processing by the node, in milliseconds",
                        metrics.nodeLevelTagMap(thread, id, node)),
                statistic));
        return sensor;
    }

    /** A sink that chooses the topic for each record adds topics at any time. */
    private void addTopics() {
        if (topics.size() < activity.consumedByTopic.size() + activity.producedByTopic.size()) {
            activity.consumedByTopic.values().forEach(this::addTopic);
            activity.producedByTopic.values().forEach(this::addTopic);
        }
    }

    private void addTopic(Traffic traffic) {
        topics.computeIfAbsent(traffic, first -> new TrafficSensors(metrics, thread, id, traffic));
    }

    /**
     * Records the counts since the last call, and resets them.
     *
     * @param threadProcessNs the time in which all tasks of the thread have processed records since then
     */
    void publish(long threadProcessNs, long nowMs) {
        processRatio.record(threadProcessNs == 0 ? 0 : (double) activity.processNs / threadProcessNs, nowMs);
        if (activity.processed > 0) {
            processLatency.record((double) activity.processNs / activity.processed, nowMs);
        }
        activity.processed = 0;
        activity.processNs = 0;
        if (buffered.shouldRecord()) {
            buffered.record(task.partitions().stream().mapToInt(task::buffered).sum(), nowMs);
        }
        latencies.forEach((atNode, sensor) -> atNode.publish(sensor, nowMs));
        addTopics();
        topics.values().forEach(topic -> topic.publish(nowMs));
    }

    @Override
    public void onPunctuated(long durationNs) {
        punctuate.record((double) durationNs);
        owner.onPunctuated(durationNs);
    }

    @Override
    public void onRestoreRemaining(long offsets) {
        restoreRemaining.record((double) offsets);
    }

    @Override
    public void onRestored(int records) {
        restore.record(records);
        owner.onRestored(records);
    }

    /** Removes the metrics of the nodes and topics. The task's graph removes those of the task. */
    @Override
    public void onClose() {
        owner.onClosed(this);
        activity.latenciesByNode.keySet().forEach(node -> metrics.removeAllNodeLevelSensors(thread, id, node));
        topics.values().forEach(TrafficSensors::close);
    }
}
