package dev.millrace.connect.health;

import java.util.LinkedHashMap;
import java.util.function.Supplier;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.metrics.Gauge;
import org.apache.kafka.common.metrics.MetricConfig;
import org.apache.kafka.common.metrics.MetricValueProvider;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.common.metrics.Sensor;
import org.jspecify.annotations.Nullable;

/** The metrics of a plugin. Passes the documented gauges {@code outage}, {@code waiting-ms} and {@code long-work} on to its vitals. Thread-safe. */
public record HealthMetrics(PluginMetrics metrics, Vitals vitals) implements PluginMetrics {

    @Override
    public void addMetric(MetricName name, MetricValueProvider<?> value) {
        metrics.addMetric(name, value);
        if (value instanceof Gauge<?> gauge) {
            declare(name, () -> gauge.value(new MetricConfig(), 0));
        }
    }

    @Override
    public void removeMetric(MetricName name) {
        metrics.removeMetric(name);
        declare(name, () -> null);
    }

    private void declare(MetricName name, Supplier<@Nullable Object> value) {
        if (name.name().equals("outage")) {
            vitals.declareOutage(() -> value.get() instanceof String cause ? cause : "");
        } else if (name.name().equals("waiting-ms")) {
            vitals.declareWaiting(() -> value.get() instanceof Number ageMs ? ageMs.longValue() : 0);
        } else if (name.name().equals("long-work")) {
            vitals.declareLongWork(() -> value.get() instanceof Number flag && flag.intValue() == 1);
        }
    }

    @Override
    @SuppressWarnings("NonApiType") // The interface has this type.
    public MetricName metricName(String name, String description, LinkedHashMap<String, String> tags) {
        return metrics.metricName(name, description, tags);
    }

    @Override
    public Sensor addSensor(String name) {
        return metrics.addSensor(name);
    }

    @Override
    public void removeSensor(String name) {
        metrics.removeSensor(name);
    }
}
