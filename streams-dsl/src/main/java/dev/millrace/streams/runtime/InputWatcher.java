package dev.millrace.streams.runtime;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.plan.InputPlan;
import dev.millrace.streams.plan.time.TimePolicy;
import dev.millrace.streams.process.progress.CaughtUpTimes;
import dev.millrace.streams.process.progress.WatermarkTracker;
import dev.millrace.streams.runtime.input.InputLimits;
import dev.millrace.streams.runtime.input.InputStatus;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the progress of all instances through their committed offsets, and publishes an {@link InputStatus} for the stream threads. It has a
 * thread of its own, and sends requests only while tables load, while the input ends, or if windows close by watermarks or on idle input. Any thread.
 */
public final class InputWatcher implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(InputWatcher.class);

    private static final long PAUSE_MS_MIN = 20;
    private static final long PAUSE_MS_MAX = 5_000;

    /** The pause between two checks is this fraction of the idle timeout, or of the time that a load or an end has taken so far. */
    private static final int CHECKS_PER_WAIT = 8;

    /** The longest pause between two checks while a caller waits for the end. */
    private static final long ENDING_PAUSE_MS = 200;

    /** The longest pause between two checks while results wait for watermarks. */
    private static final long WATERMARK_PAUSE_MS = 500;

    private final Engine engine;
    private final InputPlan plan;
    private final boolean hasWatermarks;
    private final Runnable requestCommits;
    private final Thread thread;

    // The watcher's thread only.
    private final CaughtUpTimes idle;
    private final WatermarkTracker watermarks;
    private boolean resultsWait;
    private boolean failing;
    private @Nullable CaughtUpTimes loading;
    private @Nullable CaughtUpTimes ending;

    // Guarded by this.
    private @Nullable CompletableFuture<Void> endOfInput;
    private long waitingSinceMs;
    private boolean closed;

    /**
     * Starts to watch, if the topology needs it. Call it before the stream threads start.
     *
     * @param expectsEnd whether the input is known to be finite before {@link #endInput}
     * @param requestCommits has the threads of this instance commit soon, so that their progress shows
     */
    public static InputWatcher open(
            Engine engine, boolean expectsEnd, Runnable requestCommits, Consumer<Throwable> onFailure) {
        var watcher = new InputWatcher(engine, requestCommits);
        engine.expectsEnd = expectsEnd;
        watcher.thread.setDaemon(true);
        watcher.thread.setUncaughtExceptionHandler((failed, cause) -> onFailure.accept(cause));
        if (watcher.plan.loadsTables() || watcher.watchesAlways()) {
            engine.input = new InputStatus(Map.of(), Map.of(), watcher.plan.loadsTables(), expectsEnd);
            watcher.thread.start();
        }
        return watcher;
    }

    private InputWatcher(Engine engine, Runnable requestCommits) {
        this.engine = engine;
        this.plan = engine.inputPlan;
        this.hasWatermarks = !engine.watermarkPlan.topics().isEmpty();
        this.requestCommits = requestCommits;
        this.thread = new Thread(this::run, engine.settings.applicationId() + "-input-watcher");
        this.idle = new CaughtUpTimes(plan.flow());
        this.watermarks = new WatermarkTracker(engine.watermarkPlan);
        this.resultsWait = engine.watermarkPlan.delaysResults();
        this.loading = plan.loadsTables() ? new CaughtUpTimes(plan.tables()) : null;
        this.waitingSinceMs = engine.clock.nowMs();
    }

    /** Declares the input ended, unless an earlier declaration is under way. The result completes on the watcher's thread, if ever. */
    public synchronized CompletableFuture<Void> endInput() {
        if (endOfInput == null) {
            endOfInput = new CompletableFuture<>();
            engine.awaitsEnd = true;
            waitingSinceMs = engine.clock.nowMs();
            notifyAll();
            if (!closed && thread.getState() == Thread.State.NEW) {
                thread.start();
            }
        }
        return endOfInput;
    }

    private void run() {
        Admin admin = null;
        try {
            while (true) {
                if (needsCommits()) {
                    requestCommits.run();
                }
                pause();
                admin = admin == null ? engine.clients.admin() : admin; // The first pause keeps it out of the start.
                tryCheck(new InputProgress(engine, admin));
            }
        } catch (InterruptedException closing) {
            LOG.debug("The watcher ends: application={}", engine.settings.applicationId());
        } finally {
            if (admin != null) {
                admin.close(Duration.ZERO);
            }
        }
    }

    /** With exactly-once, released results show only at a commit anyway. Expired state can wait for one with either guarantee. */
    private synchronized boolean needsCommits() {
        return loading != null || closesWhenIdle() || (resultsWait && !engine.settings.exactlyOnce());
    }

    private synchronized void pause() throws InterruptedException {
        while (loading == null && endOfInput == null && !watchesAlways()) {
            wait();
        }
        long waitedMs = loading != null || endOfInput != null ? engine.clock.nowMs() - waitingSinceMs : Long.MAX_VALUE;
        long pauseMs = Math.min(waitedMs, plan.time().idleMs()) / CHECKS_PER_WAIT;
        long pauseMsMax = endOfInput != null ? ENDING_PAUSE_MS : resultsWait ? WATERMARK_PAUSE_MS : PAUSE_MS_MAX;
        TimeUnit.MILLISECONDS.timedWait(this, Math.max(PAUSE_MS_MIN, Math.min(pauseMs, pauseMsMax)));
        if (endOfInput != null && ending == null) {
            ending = new CaughtUpTimes(plan.flow());
        }
    }

    private void tryCheck(InputProgress progress) throws InterruptedException {
        try {
            check(progress);
            failing = false;
        } catch (RetriableException e) {
            if (!failing) {
                LOG.warn(
                        "Progress is not known; trying again: application={} cause={}",
                        engine.settings.applicationId(),
                        e.getMessage());
            }
            failing = true;
        }
    }

    private void check(InputProgress progress) throws InterruptedException {
        long nowMs = System.currentTimeMillis();
        Map<TopicPartition, OffsetAndMetadata> committed = progress.committed();
        if (progress.awaitsBackfill(committed)) {
            return; // The offsets don't show the rows that are still to come.
        }
        long betweenMs = engine.clock.nowMs();
        Map<TopicPartition, Long> ends = progress.ends(plan.flow().feeds().keySet());
        watermarks.onOffsets(committed, betweenMs, ends, ending != null);
        resultsWait = engine.watermarkPlan.withPartitionsOf(ends.keySet()).delaysResults();
        InputLimits limits = engine.inputLimits;
        if (loading != null && limits != null) {
            // A step's streams wait for its tables, which can't be read beyond the step.
            var reachable = new HashMap<>(ends);
            reachable.replaceAll((partition, end) -> Math.min(end, limits.of(partition)));
            loading.onOffsets(nowMs, committed, reachable);
            if (loading.overallMs() != CaughtUpTimes.UNKNOWN) {
                LOG.info("Tables are loaded: application={}", engine.settings.applicationId());
                loading = null;
            }
        }
        if (ending != null) {
            ending.onOffsets(CaughtUpTimes.END, committed, ends);
            publish(ending.byPartition());
            if (ending.overallMs() == CaughtUpTimes.END && progress.drained()) {
                ending = null;
                publish(Map.of());
                takeEndOfInput().complete(null);
            }
        } else if (closesWhenIdle()) {
            idle.onOffsets(nowMs, committed, ends);
            publish(idle.byPartition());
        } else {
            publish(Map.of());
        }
    }

    private void publish(Map<TopicPartition, Long> caughtUpMs) {
        engine.input = new InputStatus(
                caughtUpMs, watermarks.byPartition(), loading != null, engine.expectsEnd || ending != null);
    }

    private synchronized CompletableFuture<Void> takeEndOfInput() {
        CompletableFuture<Void> taken = requireNonNull(endOfInput);
        endOfInput = null;
        engine.awaitsEnd = false;
        return taken;
    }

    private boolean watchesAlways() {
        return hasWatermarks || closesWhenIdle();
    }

    /** A pause in a finite input closes nothing, or the results would depend on its speed. */
    private boolean closesWhenIdle() {
        return !engine.expectsEnd && plan.time().idleMs() != TimePolicy.NEVER;
    }

    @Override
    public synchronized void close() {
        closed = true;
        thread.interrupt();
    }
}
