package dev.millrace.connect.worker;

import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.storage.WorkerStorage;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;

/** Reaches the offsets and the producers of a source connector from outside its tasks. Configs may have references. Any thread. */
record SourceStorage(
        WorkerConfig config,
        WorkerStorage storage,
        Clients clients,
        Admin admin,
        ConfiguredPlugins plugins,
        Secrets secrets) {

    /** The caller closes the result. */
    SourceOffsets offsets(String connector, Map<String, String> connectorConfig) {
        return new SourceOffsets(config, storage, clients, owner(connector, connectorConfig));
    }

    /** Keeps former exactly-once tasks from overwriting the offsets. */
    void fence(String connector, Map<String, String> connectorConfig) {
        new ZombieFencing(config, storage, clients, admin).fence(owner(connector, connectorConfig));
    }

    private Clients.Owner owner(String connector, Map<String, String> connectorConfig) {
        return new Clients.Owner(
                new TaskId(connector, 0),
                ConnectorType.SOURCE,
                plugins.connectorClass(plugins.connector(connectorConfig)),
                secrets.resolve(connectorConfig));
    }
}
