package dev.millrace.connect.worker;

import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.PlanCommand;
import dev.millrace.connect.plugin.Plugin;
import dev.millrace.connect.worker.config.ConfiguredPlugins;
import dev.millrace.connect.worker.config.Secrets;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.connect.worker.offset.ConnectorStorage;
import dev.millrace.connect.worker.offset.SourceOffsets;
import dev.millrace.connect.worker.storage.WorkerStorage;
import dev.millrace.connect.worker.supervision.ConfigLeases;
import dev.millrace.connect.worker.supervision.ConnectorThread;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.common.metrics.internals.PluginMetricsImpl;
import org.apache.kafka.connect.connector.Connector;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.storage.OffsetStorageReader;

/** The services of the worker for its connectors. */
record ConnectorHost(
        ConfiguredPlugins plugins,
        Secrets secrets,
        ConfigLeases leases,
        WorkerStorage storage,
        ConnectorStorage stores,
        Metrics registry)
        implements ConnectorThread.Host {

    @Override
    public Plugin plugin(Map<String, String> config) {
        return plugins.connectorToRun(config);
    }

    @Override
    public Optional<String> standInNotice(Map<String, String> config) {
        return plugins.standInNotice(config);
    }

    @Override
    public Map<String, String> resolve(ConnectorPlan connector) {
        return leases.resolve(connector, connector.config());
    }

    @Override
    public OffsetStorageReader offsets(ConnectorPlan connector, List<AutoCloseable> held) {
        SourceOffsets offsets = stores.offsets(connector.name(), connector.config());
        held.add(offsets);
        return offsets;
    }

    @Override
    public PluginMetrics metrics(String connector, List<AutoCloseable> held) {
        var metrics = new PluginMetricsImpl(registry, Map.of("connector", connector));
        held.add(metrics);
        return metrics;
    }

    @Override
    public void setTasks(
            ConnectorPlan plan, Map<String, String> resolved, Connector connector, List<Map<String, String>> tasks) {
        storage.execute(new PlanCommand.SetTaskConfigs(
                plan.name(),
                plan.configRevision(),
                tasks.stream()
                        .map(task -> complete(task, plan, resolved, connector))
                        .toList()));
    }

    /** Adds the settings that Kafka Connect's workers write, so that they can run the tasks. */
    private Map<String, String> complete(
            Map<String, String> task, ConnectorPlan plan, Map<String, String> resolved, Connector connector) {
        Map<String, String> complete = new LinkedHashMap<>(task);
        complete.put(ConfiguredPlugins.TASK_CLASS, connector.taskClass().getName());
        if (connector instanceof SinkConnector) {
            for (String setting : List.of(ConnectorDefinition.TOPICS, ConnectorDefinition.TOPICS_REGEX)) {
                String value = resolved.get(setting);
                if (value != null && !value.isBlank()) {
                    complete.put(setting, value);
                }
            }
        }
        return secrets.restore(complete, plan.config(), resolved);
    }
}
