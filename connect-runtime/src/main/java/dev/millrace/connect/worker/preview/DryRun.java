package dev.millrace.connect.worker.preview;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.connect.plugin.ContextClassLoader;
import dev.millrace.connect.plugin.Ends;
import dev.millrace.connect.plugin.Plugin;
import dev.millrace.connect.plugin.PluginType;
import dev.millrace.connect.plugin.Plugins;
import dev.millrace.connect.task.convert.RecordStages;
import dev.millrace.connect.task.convert.Transformations;
import dev.millrace.connect.worker.TableCheck;
import dev.millrace.connect.worker.config.ConfiguredPlugins;
import dev.millrace.connect.worker.config.Secrets;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.rows.contract.Table;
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

    private final Plugins registry;
    private final ConfiguredPlugins plugins;
    private final Secrets secrets;
    private final Preview preview;
    private final TableCheck tables;

    /** @param registry the caller closes it */
    public DryRun(WorkerConfig worker, Plugins registry) {
        this.registry = registry;
        this.plugins = new ConfiguredPlugins(worker, registry);
        this.secrets = new Secrets(worker, registry);
        this.preview = new Preview(worker, plugins, secrets);
        this.tables = new TableCheck(worker, plugins, secrets);
    }

    /** See {@link Preview#records}. */
    public List<List<ObjectNode>> preview(Map<String, String> raw, int count, Duration timeout) {
        return preview.records(raw, topic -> false, count, timeout);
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

    /** See {@link TableCheck#describe}. */
    public List<Table> describe(Map<String, String> raw) {
        return tables.describe(raw);
    }

    public Ends ends() {
        return registry.ends();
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
            throw preview.failure(raw, e);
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
            return preview.stages(config).ofChain(record, chain);
        }
    }

    @Override
    public void close() {
        secrets.close();
    }
}
