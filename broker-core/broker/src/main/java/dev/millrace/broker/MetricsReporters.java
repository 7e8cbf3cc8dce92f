package dev.millrace.broker;

import dev.millrace.broker.request.telemetry.TelemetryReceivers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.ClusterResourceListener;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.metrics.JmxReporter;
import org.apache.kafka.common.metrics.KafkaMetricsContext;
import org.apache.kafka.common.metrics.MetricsReporter;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.telemetry.ClientTelemetry;
import org.apache.kafka.server.telemetry.ClientTelemetryContext;
import org.apache.kafka.server.telemetry.ClientTelemetryExporter;
import org.apache.kafka.server.telemetry.ClientTelemetryExporterProvider;
import org.apache.kafka.server.telemetry.ClientTelemetryReceiver;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns the plugins in metric.reporters and passes clients' metrics to them (KIP-714, KIP-1217). They get no metrics of
 * the broker itself: it has none. One thread starts and closes it; metrics arrive on its executor.
 */
@SuppressWarnings("removal") // reporters for Kafka before 4.2 implement ClientTelemetry
final class MetricsReporters implements TelemetryReceivers, AutoCloseable {

    static final String SETTING = "metric.reporters";

    private static final Logger LOG = LoggerFactory.getLogger(MetricsReporters.class);

    /** Kafka's default reporter. It exports only the broker's own metrics, so there is nothing for it to do. */
    private static final String JMX_REPORTER = JmxReporter.class.getName();

    static final String CONTEXT_PREFIX = "metrics.context.";

    private static final int CLOSE_SECONDS_MAX = 3;

    private final BrokerConfig config;
    private final List<MetricsReporter> reporters = new ArrayList<>();
    private final List<ClientTelemetryReceiver> receivers = new ArrayList<>();
    private final List<ClientTelemetryExporter> exporters = new ArrayList<>();
    private @Nullable Executor executor;

    /** Runs the plugins, so that a slow one delays only other plugins; null without plugins. */
    private @Nullable ExecutorService ownThread;

    /**
     * Instantiates and configures each class.
     *
     * @throws ConfigException with a one-line message for the user: a missing class, a class that is no reporter, or
     *     settings that it rejects
     */
    MetricsReporters(BrokerConfig config) {
        this.config = config;
        try {
            for (String name : loadable(config.metricsReporters())) {
                PluginClass<MetricsReporter> plugin = new PluginClass<>(SETTING, name, MetricsReporter.class);
                MetricsReporter reporter = plugin.instantiate();
                reporters.add(reporter);
                plugin.configure(reporter, config.all());
            }
        } catch (ConfigException e) {
            close();
            throw e;
        }
    }

    /** Returns the class names in metric.reporters that are plugins. */
    static List<String> loadable(List<String> names) {
        return names.stream().filter(name -> !name.equals(JMX_REPORTER)).toList();
    }

    /**
     * Starts the reporters, calling their methods in the same order as Kafka.
     *
     * @param background runs telemetry tasks when there are no plugins
     */
    void start(String clusterId, Executor background) {
        executor = background;
        if (reporters.isEmpty()) {
            return;
        }
        ownThread = Executors.newSingleThreadExecutor(
                Thread.ofPlatform().name("millrace-reporters").daemon().factory());
        executor = ownThread;
        Map<String, Object> labels = new HashMap<>();
        labels.put("kafka.cluster.id", clusterId);
        labels.put("kafka.node.id", Integer.toString(config.nodeId()));
        config.configured().forEach((name, value) -> {
            if (name.startsWith(CONTEXT_PREFIX)) {
                labels.put(name.substring(CONTEXT_PREFIX.length()), value);
            }
        });
        KafkaMetricsContext context = new KafkaMetricsContext("kafka.server", labels);
        for (MetricsReporter reporter : reporters) {
            try {
                reporter.contextChange(context);
                reporter.init(List.of());
                collect(reporter);
                if (reporter instanceof ClusterResourceListener listener) {
                    listener.onUpdate(new ClusterResource(clusterId));
                }
            } catch (RuntimeException | LinkageError e) {
                throw new PluginClass<>(SETTING, reporter.getClass().getName(), MetricsReporter.class)
                        .refused("can't be started: " + e.getMessage(), e);
            }
        }
    }

    private void collect(MetricsReporter reporter) {
        // As in Kafka, the newer interface wins if a reporter implements both.
        if (reporter instanceof ClientTelemetryExporterProvider provider) {
            // Null when the reporter is configured to ignore clients' metrics.
            Optional.ofNullable(provider.clientTelemetryExporter()).ifPresent(exporters::add);
        } else if (reporter instanceof ClientTelemetry telemetry) {
            Optional.ofNullable(telemetry.clientReceiver()).ifPresent(receivers::add);
        } else {
            LOG.warn(
                    "{}={}: this reporter gets no metrics. Millrace exports only clients' metrics, to reporters that"
                            + " implement {}",
                    SETTING,
                    reporter.getClass().getName(),
                    ClientTelemetryExporterProvider.class.getName());
        }
    }

    @Override
    public boolean isEmpty() {
        return receivers.isEmpty() && exporters.isEmpty();
    }

    @Override
    public Executor executor() {
        if (executor == null) {
            throw new IllegalStateException("not started");
        }
        return executor;
    }

    @Override
    public void receive(Sender sender, Payload payload, int pushIntervalMs) {
        TelemetryRequestContext context = new TelemetryRequestContext(
                sender, config.listeners().protocolOf(sender.peer().listener()));
        RuntimeException failure = null;
        for (ClientTelemetryReceiver receiver : receivers) {
            failure = attempt(() -> receiver.exportMetrics(context, payload.duplicate()), failure);
        }
        for (ClientTelemetryExporter exporter : exporters) {
            Interval interval = new Interval(pushIntervalMs, context);
            failure = attempt(() -> exporter.exportMetrics(interval, payload.duplicate()), failure);
        }
        if (failure != null) {
            throw failure;
        }
    }

    /** Runs an export and collects its failure, so that the other plugins still get the metrics. */
    private static @Nullable RuntimeException attempt(Runnable export, @Nullable RuntimeException before) {
        try {
            export.run();
            return before;
        } catch (RuntimeException e) {
            if (before == null) {
                return e;
            }
            before.addSuppressed(e);
            return before;
        }
    }

    private record Interval(int pushIntervalMs, AuthorizableRequestContext authorizableRequestContext)
            implements ClientTelemetryContext {}

    /** Stops the plugins' thread and closes the plugins. Idempotent. */
    @Override
    public void close() {
        if (ownThread != null) {
            endThread(ownThread);
        }
        for (MetricsReporter reporter : reporters) {
            try {
                reporter.close();
            } catch (RuntimeException | LinkageError e) {
                LOG.error(
                        "Metrics reporter failed to close: {}={}",
                        SETTING,
                        reporter.getClass().getName(),
                        e);
            }
        }
        reporters.clear();
    }

    private static void endThread(ExecutorService thread) {
        thread.shutdown();
        try {
            if (!thread.awaitTermination(CLOSE_SECONDS_MAX, TimeUnit.SECONDS)) {
                LOG.warn("Metrics reporter still busy at shutdown; interrupting it: {}", SETTING);
                thread.shutdownNow();
            }
        } catch (InterruptedException e) {
            thread.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }
}
