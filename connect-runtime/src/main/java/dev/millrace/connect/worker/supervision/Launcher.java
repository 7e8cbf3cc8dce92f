package dev.millrace.connect.worker.supervision;

import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.Desired;
import dev.millrace.connect.plan.RestartPolicy;
import dev.millrace.connect.plugin.PluginNotFoundException;
import dev.millrace.connect.task.ConnectorLedger;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts the threads of connectors and tasks under their restart policies, whose defaults are the worker's settings. */
public record Launcher(
        Map<String, ?> workerSettings,
        long stopTimeoutMs,
        ConnectorThread.Host host,
        TaskThread.Parts parts,
        InstantSource clock) {
    private static final Logger LOG = LoggerFactory.getLogger(Launcher.class);

    Supervisor start(ConnectorPlan connector, ConnectorLedger ledger, int restarts, Runnable onChange) {
        return start(new ConnectorThread(connector, host, ledger, clock, onChange), restarts);
    }

    Supervisor start(Desired.Task task, ConnectorLedger ledger, int restarts, Runnable onChange) {
        return start(new TaskThread(task, parts, ledger, clock, onChange), restarts);
    }

    private Supervisor start(PluginThread thread, int restarts) {
        var run = new Supervisor(
                thread,
                policy(thread.plan()),
                stopTimeoutMs,
                restarts,
                ThreadLocalRandom.current().nextDouble());
        thread.start(() -> version(thread.plan()));
        return run;
    }

    private @Nullable String version(ConnectorPlan connector) {
        try {
            return host.plugin(connector.config()).version();
        } catch (PluginNotFoundException e) {
            return null; // The start reports it.
        }
    }

    private RestartPolicy policy(ConnectorPlan connector) {
        try {
            return RestartPolicy.of(workerSettings, connector.config());
        } catch (ConfigException e) { // A Kafka Connect worker stores these settings unchecked.
            LOG.warn("The worker's restart settings apply: connector={} error={}", connector.name(), e.getMessage());
            return RestartPolicy.of(workerSettings, Map.of());
        }
    }
}
