package dev.millrace.connect.worker.factory;

import dev.millrace.connect.job.AbstractJobConnector;
import dev.millrace.connect.job.AbstractJobTask;
import dev.millrace.connect.task.WorkerTask;
import dev.millrace.connect.worker.config.Clients;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.connect.worker.job.JobCatchUp;
import dev.millrace.connect.worker.job.JobState;
import dev.millrace.connect.worker.job.WorkerJobContext;
import dev.millrace.connect.worker.job.WorkerJobTask;
import dev.millrace.connect.worker.storage.ClusterAdmin;
import dev.millrace.connect.worker.supervision.StartOrder;
import dev.millrace.connect.worker.supervision.TaskThread;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/**
 * Starts the instances of jobs, on their tasks' threads.
 *
 * @param code returns the local files for digests
 */
public record JobFactory(
        WorkerConfig config,
        Clients clients,
        JobState state,
        Function<List<String>, List<Path>> code,
        StartOrder order,
        Admin admin,
        PlannedWriters writers) {

    /** @param held receives the resources to close after the task */
    WorkerTask start(
            AbstractJobTask task,
            Map<String, String> taskConfig,
            Clients.Owner owner,
            TaskThread thread,
            List<AutoCloseable> held) {
        Map<String, String> refusals = clients.refusalsOfJob(owner);
        if (!refusals.isEmpty()) {
            throw new ConnectException("Client settings of job " + owner.task().connector() + " are refused: "
                    + String.join("; ", refusals.values()));
        }
        String applicationId = taskConfig.getOrDefault(AbstractJobConnector.APPLICATION_ID, "");
        held.add(state.use(applicationId, order.plan().stateGeneration(applicationId)));
        List<String> digests = ConnectorDefinition.list(taskConfig.get(AbstractJobConnector.CODE));
        task.initialize(new WorkerJobContext(
                // Two runs on one machine may have the same job, with workers that know nothing of each other.
                config.group().enabled() ? clients.instanceId(owner.task()) : null,
                config.jobClients(),
                state,
                config.schemaRegistrySettings(),
                digests.isEmpty() ? List.of() : code.apply(digests),
                writers.storage().positionsOf(owner.task().connector(), admin),
                () -> writers.before(owner.task().connector(), order)));
        thread.onAbandon(task::abandon);
        boolean paused = task.setPaused(thread.pauseWanted());
        try {
            task.start(taskConfig);
        } catch (RuntimeException | Error e) {
            task.stop();
            throw e;
        }
        thread.onJobStarted(task);
        return new WorkerJobTask(
                task,
                paused,
                catchUp(task, taskConfig, thread),
                thread.counters().vitals());
    }

    private @Nullable JobCatchUp catchUp(AbstractJobTask task, Map<String, String> taskConfig, TaskThread thread) {
        if (!taskConfig.containsKey(AbstractJobConnector.INPUT_FROM)) {
            return null;
        }
        List<String> writers = ConnectorDefinition.list(taskConfig.get(AbstractJobConnector.INPUT_FROM));
        return new JobCatchUp(
                task,
                () -> !order.behind(writers).isEmpty(),
                new ClusterAdmin(admin)::topics,
                thread.counters().catchUp());
    }
}
