package dev.millrace.streams.kafka.metrics;

import org.apache.kafka.common.metrics.MeasurableStat;
import org.apache.kafka.common.metrics.MetricConfig;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.common.metrics.stats.WindowedSum;

/** Collects the end-to-end latencies at one node, and passes them to a sensor in batches. The task's thread only. */
public final class Latencies {

    private long count;
    private double sumMs;
    private long minMs;
    private long maxMs;

    public void add(long latencyMs) {
        minMs = count == 0 ? latencyMs : Math.min(minMs, latencyMs);
        maxMs = count == 0 ? latencyMs : Math.max(maxMs, latencyMs);
        sumMs += (double) latencyMs;
        count++;
    }

    /** Records the extremes of the batch, in a sensor that has the {@link #average}. */
    void publish(Sensor sensor, long nowMs) {
        if (count > 0) {
            sensor.record((double) minMs, nowMs);
            sensor.record((double) maxMs, nowMs);
            count = 0;
            sumMs = 0;
        }
    }

    /** Returns the average of the records, not of the batches. It counts each batch twice, once with each extreme. */
    MeasurableStat average() {
        var sums = new WindowedSum();
        var counts = new WindowedSum();
        return new MeasurableStat() {
            @Override
            public void record(MetricConfig config, double extremeMs, long nowMs) {
                sums.record(config, sumMs, nowMs);
                counts.record(config, (double) count, nowMs);
            }

            @Override
            public double measure(MetricConfig config, long nowMs) {
                return sums.measure(config, nowMs) / counts.measure(config, nowMs);
            }
        };
    }
}
