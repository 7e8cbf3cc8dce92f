package dev.millrace.connect.worker;

import dev.millrace.connect.deploy.Diagnostic;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.PlanCommand;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.worker.answer.ConfigValidation;
import dev.millrace.connect.worker.answer.ConnectorInfo;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Validates the configs of connectors, and stores or removes them. Any thread. */
record ConfigChanges(ConnectWorker connect) {

    ConnectorInfo create(String name, Map<String, String> connectorConfig, @Nullable TargetState initial) {
        Map<String, String> stored = toStore(name, connectorConfig);
        connect.execute(new PlanCommand.CreateConnector(name, stored, initial));
        connect.configSecrets().warnIfReadable(stored);
        return connect.connector(name);
    }

    ConnectWorker.Put put(String name, Map<String, String> connectorConfig) {
        Map<String, String> stored = toStore(name, connectorConfig);
        boolean created = connect.worker().storage().plan().image().connector(name) == null;
        try (var mirrors = new MirrorRelease(connect, logged -> {})) {
            mirrors.before(name, stored);
            connect.execute(new PlanCommand.PutConnector(name, stored));
        }
        connect.configSecrets().warnIfReadable(stored);
        return new ConnectWorker.Put(created, connect.connector(name));
    }

    ConnectorInfo patch(String name, Map<String, @Nullable String> changes) {
        Map<String, String> patched = new LinkedHashMap<>(connect.plan(name).config());
        changes.forEach((setting, value) -> {
            if (value == null) {
                patched.remove(setting);
            } else {
                patched.put(setting, value);
            }
        });
        return put(name, patched).connector();
    }

    void delete(String name, Consumer<Diagnostic> warnings) {
        try (var mirrors = new MirrorRelease(connect, warnings)) {
            mirrors.before(name, null);
            connect.execute(new PlanCommand.RemoveConnector(name));
        }
    }

    ConfigValidation validate(Map<String, String> connectorConfig) {
        return connect.worker().validator().validate(withStoredSecrets(connectorConfig));
    }

    /** Validates a config, and returns its form for the config topic. */
    private Map<String, String> toStore(String name, Map<String, String> connectorConfig) {
        Map<String, String> complete = withStoredSecrets(named(name, connectorConfig));
        ConfigValidator.requireValid(name, connect.worker().validator().validate(complete));

        return connect.configSecrets().toStore(complete);
    }

    private Map<String, String> withStoredSecrets(Map<String, String> connectorConfig) {
        String name = connectorConfig.get(ConnectorDefinition.NAME);
        ConnectorPlan stored =
                name == null ? null : connect.worker().storage().plan().image().connector(name);
        return connect.configSecrets().withStoredValues(connectorConfig, stored == null ? null : stored.config());
    }

    private static Map<String, String> named(String name, Map<String, String> connectorConfig) {
        String inside = connectorConfig.get(ConnectorDefinition.NAME);
        if (inside != null && !inside.equals(name)) {
            throw RequestRefusedException.badRequest("Connector name configuration (" + inside
                    + ") doesn't match connector name in the URL (" + name + ")");
        }
        Map<String, String> named = new LinkedHashMap<>(connectorConfig);
        named.put(ConnectorDefinition.NAME, name);
        return named;
    }
}
