package dev.millrace.connect.worker.supervision;

import dev.millrace.connect.job.AbstractJobTask;
import dev.millrace.connect.plan.Desired;
import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.plan.Work;
import dev.millrace.connect.task.ConnectorLedger;
import dev.millrace.connect.task.ConnectorOrders;
import dev.millrace.connect.task.TaskClock;
import dev.millrace.connect.task.TaskCounters;
import dev.millrace.connect.task.WorkerTask;
import dev.millrace.connect.worker.answer.RunState;
import dev.millrace.connect.worker.definition.DeadLetterSettings;
import dev.millrace.rows.contract.problem.Problem;
import java.time.InstantSource;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a task on a thread of its own: creates the task, calls its steps until it has to stop, and closes it. Other threads
 * request pauses and stops and read its state.
 */
public final class TaskThread extends PluginThread implements TaskClock {

    private static final Logger LOG = LoggerFactory.getLogger(TaskThread.class);
    private static final long NEW_CONFIG_CHECK_MS = 1_000;
    private static final long CATCH_UP_CHECK_MS = 20;

    private final Desired.Task task;
    private final Parts parts;

    private final TaskCounters counters;
    private final ConnectorOrders orders;

    private final Queue<Runnable> onAbandon = new ConcurrentLinkedQueue<>();

    private volatile boolean pauseWanted;
    private volatile List<String> waitsFor = List.of();

    private volatile Supplier<List<Problem>> ownWarnings = List::of;
    private volatile @Nullable WorkerTask workerTask;
    private volatile @Nullable AbstractJobTask job;

    /** Creates a task, on the task's own thread, since plugins may be slow. */
    public interface Parts {
        WorkerTask assemble(Desired.Task task, TaskThread thread);
    }

    TaskThread(Desired.Task task, Parts parts, ConnectorLedger ledger, InstantSource clock, Runnable onChange) {
        super(Work.of(task.id(), task.plan()), task.plan(), ledger, clock, onChange);
        this.counters = new TaskCounters(
                ledger, DeadLetterSettings.topicsOfMalformedInput(task.plan().config()), vitals());
        this.orders = ledger.orders();
        this.task = task;
        this.parts = parts;
        this.pauseWanted = task.paused();
    }

    public TaskId id() {
        return task.id();
    }

    public TaskCounters counters() {
        return counters;
    }

    /** Makes this task the started instance of a job. */
    public void onJobStarted(AbstractJobTask started) {
        job = started;
        showWarnings(() -> started.figures().warnings());
    }

    /** Adds warnings to the task's status, for as long as the supplier returns them. It is called on any thread. */
    public void showWarnings(Supplier<List<Problem>> warnings) {
        ownWarnings = warnings;
    }

    /** Returns the instance of a job, once it has started; null in a source or sink. */
    @Nullable
    AbstractJobTask job() {
        return job;
    }

    @Override
    List<Problem> warnings() {
        return Stream.concat(
                        super.warnings().stream(), ownWarnings.get().stream().map(Problem::asWarning))
                .toList();
    }

    public boolean pauseWanted() {
        return pauseWanted;
    }

    @Override
    boolean isResting() {
        return pauseWanted || orders.isHeldBack();
    }

    void pause(boolean wanted) {
        pauseWanted = wanted;
        signal.raise();
    }

    @Override
    void stop() {
        super.stop();
        WorkerTask running = workerTask;
        if (running != null) {
            running.wake();
        }
    }

    /** Also closes the clients of the task, so that it can write no more. */
    @Override
    void abandon() {
        super.abandon();
        Thread releasing = new Thread(this::release, "task-release-" + id()); // Closing a producer may block.
        releasing.setDaemon(true);
        releasing.start();
    }

    /** Adds work for the case that the task is abandoned. It runs on another thread than the task's. Any thread. */
    public void onAbandon(Runnable work) {
        onAbandon.add(work);
        if (isAbandoned()) {
            release();
        }
    }

    private void release() {
        Runnable work;
        while ((work = onAbandon.poll()) != null) {
            try {
                work.run();
            } catch (RuntimeException e) {
                LOG.warn("Abandoned task holds on to a client: task={}", id(), e);
            }
        }
    }

    @Override
    public long nowMs() {
        return clock.millis();
    }

    @Override
    public boolean pause(long durationMs) {
        try {
            rest(durationMs, () -> false);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
        return !stopWanted();
    }

    /**
     * Waits for the stop that follows when the connector replaces the task's config. Task's thread only.
     *
     * @return the exception that ends the task's start
     */
    public CancellationException awaitNewConfig() {
        LOG.info("The task's config is that of another plugin, so it waits for a new one: task={}", id());
        do {
            change(pauseWanted ? RunState.PAUSED : RunState.UNASSIGNED);
        } while (pause(NEW_CONFIG_CHECK_MS));
        return new CancellationException("Task " + id() + " stops before its start");
    }

    /**
     * Waits until no connector is behind. The task counts as running meanwhile, since that may take hours. Task's thread only.
     *
     * @throws CancellationException when the task has to stop
     */
    void awaitOthers(Supplier<List<String>> behind) {
        for (waitsFor = behind.get(); !waitsFor.isEmpty(); waitsFor = behind.get()) {
            change(pauseWanted ? RunState.PAUSED : RunState.RUNNING);
            if (!pause(CATCH_UP_CHECK_MS)) {
                throw new CancellationException("Task " + id() + " stops before its start");
            }
        }
        change(RunState.UNASSIGNED); // The start has its own time limit.
    }

    List<String> waitsFor() {
        return waitsFor;
    }

    @Override
    void runPlugin() throws InterruptedException {
        if (stopWanted()) {
            return;
        }
        WorkerTask running;
        try {
            running = parts.assemble(task, this);
        } catch (CancellationException e) {
            if (stopWanted()) {
                return;
            }
            throw e;
        }
        workerTask = running;
        boolean announced = false;
        try {
            while (!stopWanted()) {
                boolean pause = pauseWanted;
                long nowMs = beginStep();
                change(pause && !running.isPausing() ? RunState.PAUSED : RunState.RUNNING);
                boolean heldBack = orders.isHeldBack();
                long waitMs = running.step(nowMs, pause || heldBack);
                if (!announced && counters.catchUp().hasCaughtUp()) {
                    announced = true;
                    announce();
                }
                if (waitMs > 0) {
                    rest(heldBack ? Math.min(waitMs, CATCH_UP_CHECK_MS) : waitMs, () -> pauseWanted != pause);
                }
            }
        } catch (Throwable e) {
            // The first failure is reported; failures of closing may follow from it.
            fail(e);
            closeFailed(running, e);
            return;
        }
        running.close(false);
    }

    private void closeFailed(WorkerTask running, Throwable failedWith) {
        try {
            running.close(true);
        } catch (Throwable e) {
            failedWith.addSuppressed(e);
        }
    }
}
