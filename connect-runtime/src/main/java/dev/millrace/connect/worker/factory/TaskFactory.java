package dev.millrace.connect.worker.factory;

import static dev.millrace.connect.worker.factory.TaskServices.held;

import dev.millrace.connect.job.AbstractJobTask;
import dev.millrace.connect.plan.Desired;
import dev.millrace.connect.plugin.Plugin;
import dev.millrace.connect.task.WorkerTask;
import dev.millrace.connect.worker.config.Clients;
import dev.millrace.connect.worker.config.ConfiguredPlugins;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.connect.worker.offset.OffsetCommitter;
import dev.millrace.connect.worker.offset.SinkGroup;
import dev.millrace.connect.worker.storage.WorkerStorage;
import dev.millrace.connect.worker.supervision.ConfigLeases;
import dev.millrace.connect.worker.supervision.TaskThread;
import dev.millrace.connect.worker.supervision.TaskWithResources;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkTask;
import org.apache.kafka.connect.source.SourceTask;

/**
 * Finds a task's plugin and config, and has the task built. Runs on the task's own thread, with the class
 * loader of the connector's plugin.
 */
public final class TaskFactory implements TaskThread.Parts {

    private final ConfiguredPlugins plugins;
    private final ConfigLeases leases;
    private final Clients clients;
    private final Admin admin;
    private final SourceFactory sources;
    private final SinkFactory sinks;
    private final JobFactory jobs;

    public TaskFactory(
            WorkerConfig config,
            String clusterId,
            ConfiguredPlugins plugins,
            ConfigLeases leases,
            Clients clients,
            Admin admin,
            WorkerStorage storage,
            OffsetCommitter committer,
            Metrics metrics,
            JobFactory jobs,
            InstantSource clock) {
        this.plugins = plugins;
        this.leases = leases;
        this.clients = clients;
        this.admin = admin;
        var services = new TaskServices(config, clients, admin, storage, metrics, clock);
        this.sources = new SourceFactory(
                config, clusterId, plugins, clients, admin, storage, committer, metrics, clock, services, jobs.state());
        this.sinks =
                new SinkFactory(config, plugins, clients, admin, services, jobs.writers(), jobs.order(), jobs.state());
        this.jobs = jobs;
    }

    @Override
    public WorkerTask assemble(Desired.Task task, TaskThread thread) {
        List<AutoCloseable> held = new ArrayList<>();
        try {
            return new TaskWithResources(assemble(task, thread, held), held);
        } catch (RuntimeException | Error e) {
            TaskWithResources.closeAll(held);
            throw e;
        }
    }

    private WorkerTask assemble(Desired.Task task, TaskThread thread, List<AutoCloseable> held) {
        Map<String, String> connectorConfig =
                leases.resolve(task.plan(), task.plan().config());
        Map<String, String> taskConfig = leases.resolve(task.plan(), task.config());
        Plugin plugin = plugins.connectorToRun(connectorConfig);
        Thread.currentThread().setContextClassLoader(plugin.loader());
        if (ConfiguredPlugins.isOfAnotherPlugin(taskConfig, plugin)) {
            throw thread.awaitNewConfig();
        }
        Task instance = plugins.newTask(taskConfig, plugin);
        Clients.Owner owner = plugins.owner(task.id(), connectorConfig);
        if (instance instanceof SourceTask source) {
            return sources.start(source, taskConfig, owner, thread, held);
        }
        if (instance instanceof SinkTask sink) {
            if (task.id().task() == 0) {
                var unused = held(held, new SinkGroup(clients, admin, owner))
                        .removeTasksFrom(task.plan().taskConfigs().size());
            }
            return sinks.start(sink, taskConfig, owner, thread, held);
        }
        if (instance instanceof AbstractJobTask job) {
            return jobs.start(job, taskConfig, owner, thread, held);
        }
        throw new ConnectException(instance.getClass().getName() + " is neither a source nor a sink task");
    }
}
