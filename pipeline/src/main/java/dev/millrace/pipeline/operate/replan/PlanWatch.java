package dev.millrace.pipeline.operate.replan;

import dev.millrace.connect.health.Trouble;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.storage.DueRepairs;
import dev.millrace.connect.worker.storage.Futures;
import dev.millrace.pipeline.deployed.DeployedPart;
import dev.millrace.pipeline.job.JobConfig;
import dev.millrace.pipeline.job.JobTask;
import dev.millrace.pipeline.operate.DeployedPipeline;
import dev.millrace.rows.Lasting;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Marks the views whose plans don't fit their tables. It asks the sources when a job on this worker has started or has read another schema. A
 * mark stays when the table changes back, since the view may have lost rows meanwhile.
 */
public final class PlanWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PlanWatch.class);
    private static final long TICK_MS = 1_000;
    private static final long INTERVAL_MS_MIN = 5_000;

    /** A look after this time finds the changes that records don't show, such as that of a key which is plain text. */
    private static final long INTERVAL_MS_MAX = 900_000;

    private final ConnectWorker worker;
    private final CountDownLatch closed = new CountDownLatch(1);

    /** The last look at each job. */
    private final Map<String, Look> looks = new HashMap<>();

    /** @param schemaChanges of each instance on this worker; null if the look has failed */
    private record Look(@Nullable Map<JobTask, Long> schemaChanges, long endMs) {
        boolean isOutdated(Map<JobTask, Long> changes, long nowMs) {
            return nowMs - endMs >= (changes.equals(schemaChanges) ? INTERVAL_MS_MAX : INTERVAL_MS_MIN);
        }
    }

    private PlanWatch(ConnectWorker worker) {
        this.worker = worker;
    }

    /** Starts for a started worker. */
    public static PlanWatch start(ConnectWorker worker) {
        var watch = new PlanWatch(worker);
        var thread = new Thread(null, new Lasting(watch::loop), "pipeline-plans", 0, false);
        thread.setDaemon(true);
        thread.start();
        return watch;
    }

    private void loop() {
        try {
            while (!closed.await(TICK_MS, TimeUnit.MILLISECONDS)) {
                try {
                    look(dueJobs());
                } catch (RuntimeException e) { // The brokers may be away.
                    LOG.debug("Plans are not watched, will try again: error={}", e.toString());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Map<String, Map<JobTask, Long>> dueJobs() {
        Map<String, ConnectorPlan> connectors =
                worker.worker().storage().plan().image().connectors();
        looks.keySet().retainAll(connectors.keySet());
        Map<String, Map<JobTask, Long>> due = new HashMap<>();
        connectors.forEach((name, plan) -> {
            if (!JobConfig.isQuery(plan.config())) {
                return;
            }
            Map<JobTask, Long> changes = schemaChanges(name);
            Look last = looks.get(name);
            if (changes.isEmpty() && !hasBadRow(plan)) {
                looks.remove(name);
            } else if (last == null || last.isOutdated(changes, worker.clock().millis())) {
                due.put(name, changes);
            }
        });
        return due;
    }

    /** The first value of a new type may stop a job before any look. */
    private boolean hasBadRow(ConnectorPlan job) {
        Trouble trouble = worker.worker().statuses().trouble(job);
        return trouble != null && trouble.problem().code() == Code.BAD_ROW;
    }

    private Map<JobTask, Long> schemaChanges(String job) {
        return worker.views().startedJobTasks(job).values().stream()
                .map(JobTask.class::cast)
                .collect(Collectors.toMap(task -> task, JobTask::schemaChanges));
    }

    private void look(Map<String, Map<JobTask, Long>> due) {
        if (due.isEmpty()) {
            return;
        }
        List<DeployedPart> parts = DeployedPipeline.allParts(worker);
        var tables = new PresentTables(worker, parts);
        for (DeployedPart job : parts) {
            Map<JobTask, Long> changes = due.get(job.connector());
            if (changes != null) {
                looks.put(
                        job.connector(),
                        new Look(
                                compare(job, tables) ? changes : null,
                                worker.clock().millis()));
            }
        }
    }

    /** Returns whether it has succeeded. */
    private boolean compare(DeployedPart job, PresentTables tables) {
        try {
            List<Problem> found = tables.fitOf(job).map(PlanFit::outdatedViews).orElse(List.of());
            if (!found.isEmpty() && keepsPlan(job)) {
                List<Term> views = found.stream().map(Problem::subject).toList();
                Futures.get(
                        new DueRepairs(worker.worker().storage())
                                .update(
                                        job.connector(),
                                        due -> due.code() == Code.OUTDATED_PLAN && views.contains(due.subject()),
                                        found),
                        "mark the views of " + job.connector());
            }
            return true;
        } catch (KafkaException e) {
            LOG.debug("A plan is not compared, will try again: connector={} error={}", job.connector(), e.toString());
            return false;
        }
    }

    /** A recomputation may have begun while the source was asked. */
    private boolean keepsPlan(DeployedPart job) {
        return !worker.worker().storage().plan().image().suspended().containsKey(job.connector())
                && worker.config(job.connector()).equals(job.config());
    }

    /** Does not interrupt the thread, which would close the files of an embedded database. */
    @Override
    public void close() {
        closed.countDown();
    }
}
