package dev.millrace.connect.worker.preview;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.connect.plugin.ContextClassLoader;
import dev.millrace.connect.plugin.Plugin;
import dev.millrace.connect.plugin.PluginType;
import dev.millrace.connect.task.convert.Converters;
import dev.millrace.connect.task.convert.RecordStages;
import dev.millrace.connect.task.convert.Transformations;
import dev.millrace.connect.worker.config.ConfiguredPlugins;
import dev.millrace.connect.worker.config.Secrets;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.source.SourceRecord;

/** Passes a connector's first records through its stages. Writes no record, offset or schema. Any thread. */
public final class Preview {
    private final WorkerConfig worker;
    private final ConfiguredPlugins plugins;
    private final Secrets secrets;

    public Preview(WorkerConfig worker, ConfiguredPlugins plugins, Secrets secrets) {
        this.worker = worker;
        this.plugins = plugins;
        this.secrets = secrets;
    }

    /**
     * Returns the outputs of all stages for a connector's first records; fewer if no more come in time. A sink's connector
     * is not started.
     *
     * @param hasSecrets selects the topics that the caller may not read
     */
    public List<List<ObjectNode>> records(
            Map<String, String> raw, Predicate<String> hasSecrets, int count, Duration timeout) {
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
                return SinkSample.take(worker, config, hasSecrets, count, timeout).stream()
                        .map(record -> stages(config).ofSink(record, converters, chain))
                        .toList();
            }
        } catch (RuntimeException | LinkageError e) {
            throw failure(config, e);
        }
    }

    RecordStages stages(Map<String, String> config) {
        return new RecordStages(ConnectorDefinition.list(config.get(ConnectorDefinition.TRANSFORMS)), secrets::hide);
    }

    ConnectException failure(Map<String, String> config, Throwable error) {
        return new ConnectException(
                "connector " + config.get(ConnectorDefinition.NAME) + ": " + secrets.hide(RecordStages.reason(error)),
                error);
    }
}
