package dev.millrace.connect.task;

import java.util.LinkedHashMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.metrics.MetricValueProvider;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.common.metrics.Sensor;

/** Tracks the metrics of a connector's task, so that its replacement can register the same names. Thread-safe. */
public final class InstanceMetrics implements PluginMetrics {

    private final PluginMetrics metrics;
    private final Set<MetricName> names = ConcurrentHashMap.newKeySet();
    private final Set<String> sensors = ConcurrentHashMap.newKeySet();

    public InstanceMetrics(PluginMetrics metrics) {
        this.metrics = metrics;
    }

    public void clear() {
        sensors.forEach(this::removeSensor);
        names.forEach(this::removeMetric);
    }

    @Override
    @SuppressWarnings("NonApiType") // The interface has this type.
    public MetricName metricName(String name, String description, LinkedHashMap<String, String> tags) {
        return metrics.metricName(name, description, tags);
    }

    @Override
    public void addMetric(MetricName name, MetricValueProvider<?> value) {
        metrics.addMetric(name, value);
        names.add(name);
    }

    @Override
    public void removeMetric(MetricName name) {
        metrics.removeMetric(name);
        names.remove(name);
    }

    @Override
    public Sensor addSensor(String name) {
        Sensor sensor = metrics.addSensor(name);
        sensors.add(name);
        return sensor;
    }

    @Override
    public void removeSensor(String name) {
        metrics.removeSensor(name);
        sensors.remove(name);
    }
}
