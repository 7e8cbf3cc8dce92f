package dev.millrace.connect.worker;

import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.worker.storage.WorkerStorage;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;

/** Reaches the offsets, producers and consumers of a connector from outside its tasks. Configs may have references. Any thread. */
record ConnectorStorage(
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

    /** The caller closes the result. */
    SinkGroup group(String connector, Map<String, String> connectorConfig) {
        return new SinkGroup(clients, admin, owner(connector, connectorConfig));
    }

    /** Keeps former exactly-once tasks from overwriting the offsets. */
    void fence(String connector, Map<String, String> connectorConfig) {
        new ZombieFencing(config, storage, clients, admin).fence(owner(connector, connectorConfig));
    }

    private Clients.Owner owner(String connector, Map<String, String> connectorConfig) {
        return plugins.owner(new TaskId(connector, 0), secrets.resolve(connectorConfig));
    }
}
