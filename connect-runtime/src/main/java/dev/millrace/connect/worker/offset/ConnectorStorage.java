package dev.millrace.connect.worker.offset;

import dev.millrace.connect.job.AbstractJobConnector;
import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.worker.config.Clients;
import dev.millrace.connect.worker.config.ConfiguredPlugins;
import dev.millrace.connect.worker.config.Secrets;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.connect.worker.storage.WorkerStorage;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerConfig;

/** Reaches the offsets, producers and consumers of a connector from outside its tasks. Configs may have references. Any thread. */
public record ConnectorStorage(
        WorkerConfig config,
        WorkerStorage storage,
        Clients clients,
        Admin admin,
        ConfiguredPlugins plugins,
        Secrets secrets) {
    private static final Set<String> GROUP_SETTINGS = Set.of(
            ConnectorDefinition.CONNECTOR_CLASS,
            AbstractJobConnector.APPLICATION_ID,
            ConnectorDefinition.TOPICS,
            ConnectorDefinition.TOPICS_REGEX,
            ConnectorDefinition.CONSUMER_OVERRIDE + ConsumerConfig.GROUP_ID_CONFIG);

    /** The caller closes the result. */
    public SourceOffsets offsets(String connector, Map<String, String> connectorConfig) {
        return new SourceOffsets(config, storage, clients, owner(connector, connectorConfig));
    }

    /** The caller closes the result. Status requests use it, so only the references that it needs go to config providers. */
    SinkGroup group(String connector, Map<String, String> connectorConfig) {
        Map<String, String> needed = new HashMap<>(connectorConfig);
        needed.keySet()
                .removeIf(setting ->
                        !GROUP_SETTINGS.contains(setting) && !setting.startsWith(ConnectorDefinition.ADMIN_OVERRIDE));
        return new SinkGroup(clients, admin, owner(connector, needed));
    }

    /** Keeps former exactly-once tasks from overwriting the offsets. */
    void fence(String connector, Map<String, String> connectorConfig) {
        new ZombieFencing(config, storage, clients, admin).fence(owner(connector, connectorConfig));
    }

    private Clients.Owner owner(String connector, Map<String, String> connectorConfig) {
        return plugins.owner(new TaskId(connector, 0), secrets.resolve(connectorConfig));
    }
}
