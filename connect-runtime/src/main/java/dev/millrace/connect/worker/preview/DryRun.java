package dev.millrace.connect.worker.preview;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.connect.plugin.ContextClassLoader;
import dev.millrace.connect.plugin.Plugin;
import dev.millrace.connect.plugin.PluginType;
import dev.millrace.connect.plugin.Plugins;
import dev.millrace.connect.task.Converters;
import dev.millrace.connect.task.RecordStages;
import dev.millrace.connect.task.Transformations;
import dev.millrace.connect.worker.ConfiguredPlugins;
import dev.millrace.connect.worker.Secrets;
import dev.millrace.connect.worker.WorkerConfig;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.connect.worker.supervision.TaskWithResources;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.source.SourceRecord;

/** Passes records through the stages of connector configs, without a worker. Writes no record, offset or schema. */
public final class DryRun implements AutoCloseable {

    private final WorkerConfig worker;
    private final Plugins registry;
    private final ConfiguredPlugins plugins;
    private final Secrets secrets;

    public DryRun(WorkerConfig worker) {
        this.worker = worker;
        this.registry = Plugins.discover(worker.pluginPath(), worker.pluginDiscovery(), DryRun.class.getClassLoader());
        this.plugins = new ConfiguredPlugins(worker, registry);
        this.secrets = new Secrets(worker, registry);
    }

    /**
     * Returns the outputs of all stages for a connector's first records; fewer if no more come in time. A sink's connector
     * is not started.
     */
    public List<List<ObjectNode>> preview(Map<String, String> raw, int count, Duration timeout) {
        Map<String, String> config = secrets.resolve(raw);
        Plugin plugin = plugins.connector(config);
        if (plugin.type() == PluginType.JOB) {
            throw new ConnectException("A job has no preview: name a source or a sink");
        }
        try (ContextClassLoader ignored = ContextClassLoader.use(plugin.loader())) {
            if (plugin.type() == PluginType.SOURCE) {
                Converters converters = plugins.convertersThatRegisterNothing(config);
                try (Transformations<SourceRecord> chain = plugins.transformations(config)) {
                    return new SourceSample(plugins, config, count, false)
                            .take(timeout).records().stream()
                                    .map(record -> stages(config).ofSource(record, chain, converters))
                                    .toList();
                }
            }
            Converters converters = plugins.converters(config);
            try (Transformations<SinkRecord> chain = plugins.transformations(config)) {
                return SinkSample.take(worker, config, count, timeout).stream()
                        .map(record -> stages(config).ofSink(record, converters, chain))
                        .toList();
            }
        } catch (RuntimeException | LinkageError e) {
            throw failure(config, e);
        }
    }

    /** Returns a source's first records; fewer if it has no more, or if no more come in time. */
    public Sample sample(Map<String, String> raw, int count, Duration timeout) {
        Map<String, String> config = secrets.resolve(raw);
        try (ContextClassLoader ignored =
                ContextClassLoader.use(plugins.connector(config).loader())) {
            return new SourceSample(plugins, config, count, true).take(timeout);
        } catch (RuntimeException | LinkageError e) {
            throw new ConnectException(secrets.hide(RecordStages.reason(e)), e);
        }
    }

    /** Returns the converter plugin with a class name. */
    public Plugin converter(String className) {
        return registry.find(PluginType.CONVERTER, className, "");
    }

    /** Returns the input and the output of each transformation. Other settings need not resolve. */
    public List<ObjectNode> transform(Map<String, String> raw, SourceRecord input) {
        Map<String, String> chain = new HashMap<>(raw);
        chain.keySet()
                .removeIf(key -> !key.equals(ConnectorDefinition.CONNECTOR_CLASS)
                        && !key.startsWith(ConnectorDefinition.TRANSFORMS)
                        && !key.startsWith(ConnectorDefinition.PREDICATES));
        try {
            Map<String, String> config = secrets.resolve(chain);
            return plugins.connector(raw).type() == PluginType.SOURCE
                    ? apply(config, input)
                    : apply(config, asConsumed(input));
        } catch (RuntimeException | LinkageError e) {
            throw failure(raw, e);
        }
    }

    private static SinkRecord asConsumed(SourceRecord input) {
        return new SinkRecord(
                input.topic(),
                Objects.requireNonNullElse(input.kafkaPartition(), 0),
                input.keySchema(),
                input.key(),
                input.valueSchema(),
                input.value(),
                0,
                input.timestamp(),
                TimestampType.CREATE_TIME,
                input.headers());
    }

    private <R extends ConnectRecord<R>> List<ObjectNode> apply(Map<String, String> config, R record) {
        try (Transformations<R> chain = plugins.transformations(config)) {
            return stages(config).ofChain(record, chain);
        }
    }

    private RecordStages stages(Map<String, String> config) {
        return new RecordStages(ConnectorDefinition.list(config.get(ConnectorDefinition.TRANSFORMS)), secrets::hide);
    }

    private ConnectException failure(Map<String, String> config, Throwable error) {
        return new ConnectException(
                "connector " + config.get(ConnectorDefinition.NAME) + ": " + secrets.hide(RecordStages.reason(error)),
                error);
    }

    @Override
    public void close() {
        TaskWithResources.closeAll(List.of(registry, secrets));
    }
}
