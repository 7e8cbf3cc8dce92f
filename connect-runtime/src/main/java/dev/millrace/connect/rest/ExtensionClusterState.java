package dev.millrace.connect.rest;

import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.answer.ConnectorStatus;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.connect.health.ConnectClusterDetails;
import org.apache.kafka.connect.health.ConnectClusterState;
import org.apache.kafka.connect.health.ConnectorHealth;
import org.apache.kafka.connect.health.ConnectorState;
import org.apache.kafka.connect.health.ConnectorType;
import org.apache.kafka.connect.health.TaskState;

/** Shows the connectors to REST extensions. Any thread. */
record ExtensionClusterState(ConnectWorker worker) implements ConnectClusterState {

    @Override
    public Collection<String> connectors() {
        return worker.connectors();
    }

    @Override
    public ConnectorHealth connectorHealth(String name) {
        ConnectorStatus status = worker.status(name);
        Map<Integer, TaskState> tasks = new TreeMap<>();
        for (ConnectorStatus.Task task : status.tasks()) {
            tasks.put(task.id(), new TaskState(task.id(), task.state().name(), task.workerId(), task.trace()));
        }
        ConnectorStatus.Connector own = status.connector();
        return new ConnectorHealth(
                name,
                new ConnectorState(own.state().name(), own.workerId(), own.trace()),
                tasks,
                ConnectorType.valueOf(status.type().name()));
    }

    @Override
    public Map<String, String> connectorConfig(String name) {
        return worker.configSecrets().shown(worker.config(name));
    }

    @Override
    public ConnectClusterDetails clusterDetails() {
        return worker::clusterId;
    }
}
