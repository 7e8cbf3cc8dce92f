package dev.millrace.streams.kafka.metrics;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.metrics.Gauge;
import org.apache.kafka.common.metrics.MetricConfig;

/** Sums the nanoseconds in which a thread has waited for its clients. The sum keeps growing when a client is replaced. Any thread. */
final class BlockedTime implements Gauge<Double> {

    private static final Set<String> OF_CONSUMERS =
            Set.of("io-wait-time-ns-total", "io-time-ns-total", "committed-time-ns-total", "commit-sync-time-ns-total");

    /** A producer does its I/O on a thread of its own. */
    private static final Set<String> OF_PRODUCERS = Set.of(
            "bufferpool-wait-time-ns-total",
            "flush-time-ns-total",
            "metadata-wait-time-ns-total",
            "txn-init-time-ns-total",
            "txn-begin-time-ns-total",
            "txn-send-offsets-time-ns-total",
            "txn-commit-time-ns-total",
            "txn-abort-time-ns-total");

    private static final Map<String, Set<String>> BY_GROUP =
            Map.of("consumer-metrics", OF_CONSUMERS, "producer-metrics", OF_PRODUCERS);

    private final Supplier<Stream<? extends Metric>> clientMetrics;
    private final Map<MetricName, Metric> parts = new HashMap<>();

    private double ofReplacedNs;

    BlockedTime(Supplier<Stream<? extends Metric>> clientMetrics) {
        this.clientMetrics = clientMetrics;
    }

    @Override
    public synchronized Double value(MetricConfig config, long nowMs) {
        clientMetrics.get().filter(BlockedTime::isPart).forEach(metric -> {
            Metric before = parts.put(metric.metricName(), metric);
            if (before != null && !before.equals(metric)) {
                ofReplacedNs += nanos(before);
            }
        });
        return ofReplacedNs
                + parts.values().stream().mapToDouble(BlockedTime::nanos).sum();
    }

    private static boolean isPart(Metric metric) {
        MetricName name = metric.metricName();
        return BY_GROUP.getOrDefault(name.group(), Set.of()).contains(name.name());
    }

    private static double nanos(Metric metric) {
        return ((Number) metric.metricValue()).doubleValue();
    }
}
