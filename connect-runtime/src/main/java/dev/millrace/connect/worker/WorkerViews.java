package dev.millrace.connect.worker;

import dev.millrace.connect.job.AbstractJobTask;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plugin.Plugin;
import dev.millrace.connect.plugin.PluginNotFoundException;
import dev.millrace.connect.plugin.PluginType;
import dev.millrace.connect.plugin.Plugins;
import dev.millrace.connect.worker.answer.ConfigValidation;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.answer.PluginInfo;
import dev.millrace.connect.worker.answer.StatusDetails;
import dev.millrace.connect.worker.answer.WorkerMetrics;
import dev.millrace.connect.worker.answer.WorkerProgress;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.connect.worker.definition.PluginDefinition;
import dev.millrace.connect.worker.supervision.LocalMetrics;
import dev.millrace.connect.worker.supervision.LocalProgress;
import dev.millrace.rows.contract.RequestReceiver;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.apache.kafka.common.config.ConfigException;

/** Describes a worker's connectors, tasks and plugins beyond their states, and changes nothing. Any thread. */
public record WorkerViews(ConnectWorker connect) {

    /** Returns the status with lag, throughput and the history of failures. */
    public StatusDetails statusDetails(String name) {
        StatusDetails details = measuredDetails(name);
        return details.lag() == null && details.type().inKafkaConnect() == ConnectorType.SINK
                ? details.withLag(connect.worker().offsetRequests().committedLag(name, connect.config(name)))
                : details;
    }

    /** Like {@link #statusDetails}, without a request to the brokers: a sink has a lag only while all its tasks measure it. */
    public StatusDetails measuredDetails(String name) {
        ConnectorPlan plan = connect.plan(name);
        StatusDetails details = connect.worker().statuses().details(plan, connect.type(plan.config()));
        return details.withLag(details.measuredLag());
    }

    /** Returns the counters of the connectors and tasks that run on this worker. */
    public WorkerProgress progress() {
        return local().of(connect.worker().storage().plan().image(), connect::type);
    }

    /** Returns the states and counts of the connectors and tasks on this worker, for monitoring. */
    public WorkerMetrics metrics() {
        RunningWorker worker = connect.worker();
        return new LocalMetrics(
                        worker.reconciler(), worker.group(), worker.storage().activities(), worker.disks())
                .of(worker.storage().plan().image(), connect::type);
    }

    /** Returns the instances of a job that have started on this worker and not ended. */
    public List<AbstractJobTask> jobTasks(String connector) {
        return local().jobTasks(connector);
    }

    /** Returns the instances of a job that have started on this worker, also those that have failed since, by their numbers. */
    public SortedMap<Integer, AbstractJobTask> startedJobTasks(String connector) {
        return local().startedJobTasks(connector);
    }

    /** Returns the task of a web hook, if it runs on this worker. */
    public Optional<RequestReceiver> receiver(String connector) {
        return local().receiver(connector);
    }

    private LocalProgress local() {
        RunningWorker worker = connect.worker();
        return new LocalProgress(
                worker.reconciler().runs(), worker.reconciler()::ledger, worker.statuses(), worker.secrets()::hide);
    }

    /**
     * Returns the plugins.
     *
     * @param connectorsOnly whether to leave out converters, transformations and predicates
     */
    public List<PluginInfo> plugins(boolean connectorsOnly) {
        List<PluginType> types = connectorsOnly ? List.of(PluginType.SINK, PluginType.SOURCE) : PluginDefinition.LISTED;
        Plugins plugins = connect.worker().pluginRegistry();
        return types.stream()
                .flatMap(type -> plugins.of(type).stream())
                .flatMap(plugin -> plugin.versions().stream())
                .map(plugin -> new PluginInfo(plugin.publicName(), plugin.type().id(), plugin.version()))
                .toList();
    }

    /** Returns the settings of a plugin, by class name or alias: its own, and for a connector also the common ones. */
    public List<ConfigValidation.Definition> pluginConfig(String plugin) {
        return pluginConfig(plugin, "latest");
    }

    /** Returns the settings of a plugin that has this version, or one in this range (KIP-891). */
    public List<ConfigValidation.Definition> pluginConfig(String plugin, String version) {
        try {
            Plugin found = connect.worker().pluginRegistry().findAny(plugin);

            return connect.worker().validator().definitions(PluginDefinition.requireListed(found, version));
        } catch (PluginNotFoundException e) {
            throw RequestRefusedException.notFound(e.getMessage());
        } catch (ConfigException e) {
            throw RequestRefusedException.badRequest(e.getMessage());
        }
    }
}
