package dev.millrace.connect.worker.job;

import dev.millrace.connect.health.Vitals;
import dev.millrace.connect.job.AbstractJobTask;
import dev.millrace.connect.job.JobPulse;
import dev.millrace.connect.task.WorkerTask;
import dev.millrace.connect.task.error.Failures;
import org.jspecify.annotations.Nullable;

/** Watches an instance of a job, which works on threads of its own. */
public final class WorkerJobTask implements WorkerTask {

    /** The longest time until a failure of the instance fails the task. */
    private static final long CHECK_INTERVAL_MS = 100;

    private static final long DRAIN_INTERVAL_MS = 20;

    private final AbstractJobTask task;
    private final @Nullable JobCatchUp catchUp;
    private final Vitals vitals;
    private boolean paused;
    private volatile JobPulse pulse = JobPulse.NONE;

    /**
     * Creates the watch.
     *
     * @param paused whether the instance has started in a pause
     * @param catchUp null for a job that does not tell when it has caught up
     */
    public WorkerJobTask(AbstractJobTask task, boolean paused, @Nullable JobCatchUp catchUp, Vitals vitals) {
        this.catchUp = catchUp;
        this.task = task;
        this.paused = paused;
        this.vitals = vitals;
        vitals.declareOutage(() -> {
            Throwable retried = pulse.retried();
            return retried == null ? "" : Failures.reason(retried);
        });
        vitals.watch(Vitals.SILENT_BROKERS, () -> pulse.responses());
        vitals.watch("A thread does not return from a record or a commit", () -> pulse.polledAtMs());
    }

    @Override
    public long step(long nowMs, boolean pause) {
        task.requireNoFailure();
        paused = task.setPaused(pause);
        takePulse();
        return !pause && catchUp != null && catchUp.step() ? DRAIN_INTERVAL_MS : CHECK_INTERVAL_MS;
    }

    private void takePulse() {
        JobPulse now = task.pulse();
        pulse = now;
        if (now.commits() > 0) {
            vitals.onPassed();
        } else if (now.idle()) {
            vitals.onIdle(true);
        } else {
            vitals.onBusy();
        }
        if (vitals.takeEvidenceRequest()) {
            task.requestCommit();
        }
    }

    @Override
    public boolean isPausing() {
        return !paused;
    }

    @Override
    public void close(boolean failed) {
        task.stop();
    }
}
