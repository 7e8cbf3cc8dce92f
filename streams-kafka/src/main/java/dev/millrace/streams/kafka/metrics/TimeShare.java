package dev.millrace.streams.kafka.metrics;

import org.apache.kafka.common.metrics.MetricConfig;
import org.apache.kafka.common.metrics.stats.WindowedSum;

/** The share of one activity in a thread's time, over the window of the metrics. One thread. */
final class TimeShare {

    private final MetricConfig config;
    private final WindowedSum spent = new WindowedSum();
    private final WindowedSum elapsed = new WindowedSum();

    private double pendingMs;

    TimeShare(MetricConfig config) {
        this.config = config;
    }

    void add(double durationMs) {
        pendingMs += durationMs;
    }

    /** Ends an interval of a length above zero, and returns the share, from 0 to 1. */
    double advance(double intervalMs, long nowMs) {
        spent.record(config, pendingMs, nowMs);
        elapsed.record(config, intervalMs, nowMs);
        pendingMs = 0;
        return Math.min(1, spent.measure(config, nowMs) / elapsed.measure(config, nowMs));
    }
}
