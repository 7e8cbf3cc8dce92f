package dev.millrace.broker.authorizer;

import java.util.Map;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.common.metrics.internals.PluginMetricsImpl;

/**
 * The metrics that an authorizer expects (KIP-877), with sensors that record nothing. No series shows them, and a sensor
 * takes a lock, which all network loops would share for each check.
 */
final class IdleMetrics extends PluginMetricsImpl {

    private final Metrics registry;

    IdleMetrics(Metrics registry) {
        super(registry, Map.of());
        this.registry = registry;
    }

    @Override
    public Sensor addSensor(String name) {
        // The registry keeps the level of a sensor's first request.
        registry.sensor(name, Sensor.RecordingLevel.TRACE);
        return super.addSensor(name);
    }
}
