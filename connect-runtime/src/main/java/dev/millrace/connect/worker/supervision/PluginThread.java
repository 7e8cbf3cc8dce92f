package dev.millrace.connect.worker.supervision;

import dev.millrace.connect.health.Vitals;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.Work;
import dev.millrace.connect.plan.WorkId;
import dev.millrace.connect.secret.KnownSecrets;
import dev.millrace.connect.task.ConnectorLedger;
import dev.millrace.connect.task.Warnings;
import dev.millrace.connect.task.error.Failures;
import dev.millrace.connect.worker.answer.RunState;
import dev.millrace.rows.contract.problem.Problem;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The thread of a connector or task. Only this thread waits for the plugin; others make requests and read its state. */
public abstract class PluginThread implements WarningCapture.Owner {
    private static final Logger LOG = LoggerFactory.getLogger(PluginThread.class);

    /** The result of {@link #busySinceMs} while the thread waits for work. */
    static final long NOT_BUSY = Long.MAX_VALUE;

    final Signal signal = new Signal();
    final InstantSource clock;
    private final Work work;
    private final ConnectorPlan plan;
    private final ConnectorLedger ledger;
    private final Warnings warnings = new Warnings();
    private final Vitals vitals = new Vitals();
    private final Runnable onChange;
    private volatile boolean stopWanted;
    private volatile boolean abandoned;
    private volatile boolean ended;
    private volatile long busySinceMs;
    private volatile RunState state = RunState.UNASSIGNED;
    private volatile @Nullable Throwable failure;
    private volatile @Nullable String version;
    private volatile @Nullable Thread running;

    /** @param onChange called after a change of state and at the thread's end; must not block */
    PluginThread(Work work, ConnectorPlan plan, ConnectorLedger ledger, InstantSource clock, Runnable onChange) {
        this.work = work;
        this.plan = plan;
        this.ledger = ledger;
        this.clock = clock;
        this.onChange = onChange;
        this.busySinceMs = clock.millis();
    }

    /** Runs the plugin until it has to stop. */
    abstract void runPlugin() throws InterruptedException;

    /** @param askVersion runs on the new thread, because it creates an instance of the plugin */
    final void start(Supplier<@Nullable String> askVersion) {
        WorkId id = work.id();
        Thread thread = new Thread(
                () -> run(askVersion),
                id.namesTask() ? "task-thread-" + id.taskId() : "connector-thread-" + id.connector());
        thread.setDaemon(true);
        running = thread;
        thread.start();
    }

    private void run(Supplier<@Nullable String> askVersion) {
        try {
            WarningCapture.begin(this);
            version = askVersion.get();
            runPlugin();
        } catch (Throwable e) { // Plugins may throw anything. The worker continues, and the status has the error.
            fail(e);
        } finally {
            if (abandoned) {
                LOG.warn("An abandoned thread has ended: {}", work.id());
            }
            busySinceMs = NOT_BUSY;
            ended = true;
            onChange.run();
        }
    }

    /** Shows a warning in the status, and in the summary of a run. */
    @Override
    public final void onWarning(String logger, Problem warning, @Nullable Throwable thrown) {
        warnings.add(logger, warning, thrown);
        ledger.warnings().add(logger, warning, thrown);
    }

    @Override
    public final void onRaised(Problem warning, Logger log) {
        WarningCapture.Owner.super.onRaised(warning.verifying(work.id().connector()), log);
    }

    @Override
    public final void onNoted(Problem note, Logger log) {
        Problem shown = note.hide(KnownSecrets.OF_PROCESS::hide);
        warnings.addNote(work.id().toString(), shown);
        ledger.warnings().addNote(work.id().toString(), shown);
        WarningCapture.Owner.super.onNoted(shown, log);
    }

    @Override
    public final void onWithdrawn(Problem warning) {
        warnings.withdraw(warning);
        ledger.warnings().withdraw(warning);
    }

    /** Keeps warnings of the run whose failure has led to this one: they may tell of lost records. */
    final void inheritWarnings(PluginThread failed, Predicate<String> wanted) {
        warnings.addAll(failed.warnings, wanted);
    }

    /** Removes the warnings about an outage that had these causes. */
    final void endOutage(Collection<Problem> causes) {
        warnings.endOutage(causes);
        ledger.warnings().endOutage(causes);
    }

    final Vitals vitals() {
        return vitals;
    }

    /** Returns whether the user wants no records from it. */
    abstract boolean isResting();

    /** Returns whether the thread waits for a time or for work, rather than for a socket, a lock or the result of a request. */
    final boolean sleeps() {
        Thread thread = running;
        return thread != null
                && (thread.getState() == Thread.State.WAITING || thread.getState() == Thread.State.TIMED_WAITING)
                && Stream.of(thread.getStackTrace())
                        .noneMatch(frame -> frame.getClassName().contains("Future"));
    }

    /** Keeps the first failure; later ones may follow from it. */
    final synchronized void fail(Throwable cause) {
        HeapWatch.OF_PROCESS.onFailure(cause);
        if (failure != null) {
            return;
        }
        Throwable explained = cause;
        try {
            explained = Failures.outOfMemory(cause)
                    .map(error -> outOfMemory(error, cause))
                    .orElseGet(() -> ConnectorRights.explain(cause, plan.config()));
        } finally { // No memory may be left for an explanation.
            failure = explained;
            change(RunState.FAILED);
        }
    }

    private static Throwable outOfMemory(Throwable error, Throwable cause) {
        return HeapWatch.problemOf(String.valueOf(error.getMessage()), ", or the connector smaller batches")
                .toException(cause);
    }

    final synchronized void change(RunState next) {
        if (state != next && state != RunState.FAILED) {
            state = next;
            onChange.run();
        }
    }

    /** Has the activity published without delay. */
    final void announce() {
        onChange.run();
    }

    /** Waits for a time, a condition or a stop. */
    final void rest(long durationMs, BooleanSupplier condition) throws InterruptedException {
        busySinceMs = NOT_BUSY;
        signal.await(durationMs, () -> stopWanted || condition.getAsBoolean());
        beginStep();
    }

    /** Shows that the thread does not hang. Returns the time. */
    final long beginStep() {
        long nowMs = clock.millis();
        busySinceMs = nowMs;
        return nowMs;
    }

    void stop() {
        stopWanted = true;
        signal.raise();
    }

    /**
     * Gives up a thread that did not stop in time. It is not interrupted, because that would close the files of an embedded database for all
     * tasks that use it.
     */
    void abandon() {
        abandoned = true;
    }

    final Work work() {
        return work;
    }

    /** Returns the plan of the connector at the thread's start. */
    public final ConnectorPlan plan() {
        return plan;
    }

    final RunState state() {
        return state;
    }

    final @Nullable Throwable failure() {
        return failure;
    }

    /** Returns the warnings that the plugins have logged since the thread's start. */
    List<Problem> warnings() {
        return warnings.all();
    }

    final @Nullable String version() {
        return version;
    }

    final long busySinceMs() {
        return busySinceMs;
    }

    final boolean stopWanted() {
        return stopWanted;
    }

    final boolean isAbandoned() {
        return abandoned;
    }

    /** Returns whether a successor may start. */
    final boolean isOver() {
        return ended || abandoned;
    }
}
