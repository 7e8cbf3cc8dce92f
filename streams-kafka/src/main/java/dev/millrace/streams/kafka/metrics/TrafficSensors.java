package dev.millrace.streams.kafka.metrics;

import java.util.Map;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.common.metrics.stats.CumulativeSum;
import org.apache.kafka.streams.processor.internals.metrics.StreamsMetricsImpl;

/** The totals of one topic at a node of a task. The task's thread only. */
final class TrafficSensors {

    private final StreamsMetricsImpl metrics;
    private final String thread;
    private final String task;
    private final Traffic traffic;
    private final Sensor records;
    private final Sensor bytes;

    TrafficSensors(StreamsMetricsImpl metrics, String thread, String task, Traffic traffic) {
        this.metrics = metrics;
        this.thread = thread;
        this.task = task;
        this.traffic = traffic;
        this.records = total("records");
        this.bytes = total("bytes");
    }

    private Sensor total(String unit) {
        String name = unit + (traffic.consumed ? "-consumed" : "-produced");
        String description =
                "The total number of " + unit + (traffic.consumed ? " consumed from" : " produced to") + " this topic";
        Map<String, String> tags = metrics.topicLevelTagMap(thread, task, traffic.node, traffic.topic);
        Sensor sensor =
                metrics.topicLevelSensor(thread, task, traffic.node, traffic.topic, name, Sensor.RecordingLevel.INFO);
        sensor.add(
                new MetricName(name + "-total", StreamsMetricsImpl.TOPIC_LEVEL_GROUP, description, tags),
                new CumulativeSum());
        return sensor;
    }

    void publish(long nowMs) {
        if (traffic.records > 0) {
            records.record((double) traffic.records, nowMs);
            bytes.record((double) traffic.bytes, nowMs);
            traffic.records = 0;
            traffic.bytes = 0;
        }
    }

    void close() {
        metrics.removeAllTopicLevelSensors(thread, task, traffic.node, traffic.topic);
    }
}
