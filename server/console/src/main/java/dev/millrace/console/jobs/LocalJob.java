package dev.millrace.console.jobs;

import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.answer.RunState;
import dev.millrace.connect.worker.answer.StatusDetails;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.pipeline.job.JobConfig;
import dev.millrace.pipeline.job.JobTask;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A job as this worker knows it at one moment.
 *
 * @param instances those of all workers
 * @param local the instances that have started here, by their numbers
 */
public record LocalJob(
        ConnectWorker worker, JobConfig config, List<StatusDetails.Part> instances, SortedMap<Integer, JobTask> local) {

    /**
     * Finds a job, without a request to the brokers.
     *
     * @throws RequestRefusedException if there is no such job
     */
    public static LocalJob find(ConnectWorker worker, String name) {
        ConnectorPlan plan = worker.worker().storage().plan().image().connector(name);
        if (plan == null || !JobConfig.isJob(plan.config())) {
            throw RequestRefusedException.notFound("There is no job " + name);
        }
        SortedMap<Integer, JobTask> local = new TreeMap<>();
        worker.views().startedJobTasks(name).forEach((number, task) -> {
            if (task instanceof JobTask instance) {
                local.put(number, instance);
            }
        });
        return new LocalJob(
                worker,
                JobConfig.of(plan.config()),
                worker.worker().statuses().details(plan, ConnectorType.JOB).tasks(),
                local);
    }

    /** Returns an instance on this worker. All have the same topology. */
    Optional<JobTask> anyLocal() {
        return local.values().stream().findFirst();
    }

    /** Returns the workers that have an instance. */
    List<String> workers() {
        return instances.stream()
                .filter(instance -> instance.state() != RunState.UNASSIGNED)
                .map(StatusDetails.Part::workerId)
                .distinct()
                .toList();
    }
}
