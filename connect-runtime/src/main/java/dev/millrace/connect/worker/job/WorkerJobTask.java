package dev.millrace.connect.worker.job;

import dev.millrace.connect.job.AbstractJobTask;
import dev.millrace.connect.task.WorkerTask;

/** Watches an instance of a job, which works on threads of its own. */
public final class WorkerJobTask implements WorkerTask {

    /** The longest time until a failure of the instance fails the task. */
    private static final long CHECK_INTERVAL_MS = 100;

    private final AbstractJobTask task;
    private boolean paused;

    /** @param paused whether the instance has started in a pause */
    public WorkerJobTask(AbstractJobTask task, boolean paused) {
        this.task = task;
        this.paused = paused;
    }

    @Override
    public long step(long nowMs, boolean pause) {
        task.requireNoFailure();
        paused = task.setPaused(pause);
        return CHECK_INTERVAL_MS;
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
