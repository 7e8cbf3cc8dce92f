package dev.millrace.connector.support;

import java.util.LinkedHashMap;
import java.util.function.Supplier;
import org.apache.kafka.common.metrics.Gauge;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.jspecify.annotations.Nullable;

/** Shows a plugin's figures to its worker, if that has metrics for plugins. Workers before Kafka 4.1 have none. */
public final class Gauges {
    private final @Nullable PluginMetrics metrics;

    private Gauges(@Nullable PluginMetrics metrics) {
        this.metrics = metrics;
    }

    /**
     * Returns the gauges of a task or connector.
     *
     * @param ofContext {@code () -> context.pluginMetrics()}. A method reference, or a supplier of that type, would fail on an older worker
     *     before this call
     */
    public static Gauges of(Supplier<?> ofContext) {
        try {
            return new Gauges((PluginMetrics) ofContext.get());
        } catch (NoSuchMethodError | NoClassDefFoundError onOlderWorker) {
            return new Gauges(null);
        }
    }

    public <T> void add(String name, String description, Supplier<T> value) {
        if (metrics != null) {
            Gauge<T> gauge = (config, nowMs) -> value.get();
            metrics.addMetric(metrics.metricName(name, description, new LinkedHashMap<>()), gauge);
        }
    }
}
