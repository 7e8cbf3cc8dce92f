package dev.millrace.streams.kafka.test;

import dev.millrace.streams.kafka.node.NodeEnvironment;
import dev.millrace.streams.kafka.plan.KafkaInternals;
import dev.millrace.streams.kafka.plan.KafkaTopology;
import dev.millrace.streams.kafka.release.ReleaseAdapter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Objects;
import java.util.Properties;
import java.util.UUID;
import org.apache.kafka.common.metrics.MetricConfig;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.processor.internals.ClientUtils;
import org.apache.kafka.streams.processor.internals.metrics.StreamsMetricsImpl;
import org.jspecify.annotations.Nullable;

/** Owns the settings, the clock, the metrics and the state folder of a driver. */
final class TestEnvironment {

    final Time time;
    final NodeEnvironment nodes;
    private final Metrics registry;
    private final Path folder;

    TestEnvironment(Topology given, Properties properties, @Nullable Instant wallClock) {
        StreamsConfig config = withDefaults(properties);
        var topology = new KafkaTopology(given, config);
        time = (Time) KafkaInternals.call(
                KafkaInternals.constructor(KafkaInternals.type("TopologyTestDriver$MockTime"), long.class),
                Objects.requireNonNullElseGet(wallClock, Instant::now).toEpochMilli());
        folder = Path.of(config.getString(StreamsConfig.STATE_DIR_CONFIG), "test-" + UUID.randomUUID());
        var level = Sensor.RecordingLevel.forName(config.getString(StreamsConfig.METRICS_RECORDING_LEVEL_CONFIG));
        registry = new Metrics(new MetricConfig().recordLevel(level), time);
        var metrics = new StreamsMetricsImpl(registry, "test-client", time);
        nodes = new NodeEnvironment(
                topology,
                metrics,
                ReleaseAdapter.newThreadCache(topology.builder().topologyConfigs().cacheSize, metrics),
                () -> Instant.ofEpochMilli(time.milliseconds()),
                task -> folder.resolve(task.toString()),
                null);
    }

    private static StreamsConfig withDefaults(Properties given) {
        var config = new HashMap<Object, Object>();
        // As long as the default of Kafka's driver: the names of topics count towards the size of a suppress buffer.
        config.put(StreamsConfig.APPLICATION_ID_CONFIG, "test-app-" + UUID.randomUUID());
        config.put(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, "unused.invalid:0");
        // These operators pace their final results by the wall clock, which stands still in a test.
        config.put(StreamsConfig.InternalConfig.EMIT_INTERVAL_MS_KSTREAMS_OUTER_JOIN_SPURIOUS_RESULTS_FIX, 0L);
        config.put(StreamsConfig.InternalConfig.EMIT_INTERVAL_MS_KSTREAMS_WINDOWED_AGGREGATION, 0L);
        config.putAll(given);
        return new ClientUtils.QuietStreamsConfig(config);
    }

    void close() {
        registry.close();
        try {
            Utils.delete(folder.toFile());
        } catch (IOException e) {
            throw new UncheckedIOException("The folder " + folder + " can't be deleted: remove it by hand.", e);
        }
    }
}
