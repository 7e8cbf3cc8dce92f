package dev.millrace.cli.run;

import dev.millrace.connect.worker.storage.ClusterAdmin;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.end.End;
import dev.millrace.pipeline.end.EndWatch;
import dev.millrace.pipeline.graph.Progress;
import dev.millrace.pipeline.report.Audit;
import dev.millrace.pipeline.report.FailureLine;
import dev.millrace.pipeline.report.Finding;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.kafka.connect.errors.RetriableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows a run until its end or its stop, and checks its books. Not thread-safe. */
final class RunWatch {
    private static final Logger LOG = LoggerFactory.getLogger(RunWatch.class);

    /** The time between two lines of progress, and between two checks of the disk. */
    private static final long TICK_MS = 200;

    /** The same after some ticks without any change. */
    private static final long IDLE_TICK_MS = 2_000;

    private static final int QUIET_TICKS = 10;

    /** The time between two reads of the parts' counters in a run that ends by itself. */
    private static final long FINITE_TICK_MS = 20;

    /** The time between two reads grows up to this limit: to 1% of the run's age while the sources have records, and to 0.2% afterwards. */
    private static final long LOAD_TICK_MS_MAX = 100;

    /** Replaces parts while a run goes on. */
    interface Renewal {
        Renewal NONE = progress -> false;

        /** Returns whether the parts have started again, so that these figures and failures are outdated. */
        boolean maybeDeploy(Progress progress) throws InterruptedException;
    }

    private final Supplier<Progress> snapshots;
    private final FailureLine failures;
    private final ClusterAdmin cluster;
    private final RunStorage storage;
    private final RunDisplay display;
    private final CountDownLatch stop;
    private final Runnable onTick;
    private long shownAtMs;

    RunWatch(
            Supplier<Progress> snapshots,
            FailureLine failures,
            ClusterAdmin cluster,
            RunStorage storage,
            RunDisplay display,
            CountDownLatch stop,
            Runnable onTick) {
        this.snapshots = snapshots;
        this.failures = failures;
        this.cluster = cluster;
        this.storage = storage;
        this.display = display;
        this.stop = stop;
        this.onTick = onTick;
    }

    /** Returns the findings of the last checks when all input is processed, and nothing when the run is stopped before. */
    Optional<List<Finding>> untilDone(EndWatch watch, BooleanSupplier isOperated) throws InterruptedException {
        long startedMs = System.currentTimeMillis();
        long tickMs;
        do {
            long nowMs = System.currentTimeMillis();
            // A source that an operation has stopped looks like one whose input has ended.
            boolean waits = isOperated.getAsBoolean();
            Progress progress = look(snapshots.get(), false, nowMs);
            Optional<End> end = waits ? Optional.empty() : watch.check(progress, nowMs);
            if (end.isPresent() && !isOperated.getAsBoolean()) {
                storage.require();
                return Optional.of(new Audit(progress).all(end.get(), cluster::mayBeCompacted));
            }
            long tickByAgeMs = (nowMs - startedMs) / (watch.inputHasEnded(progress) ? 500 : 100);
            tickMs = Math.max(FINITE_TICK_MS, Math.min(tickByAgeMs, LOAD_TICK_MS_MAX));
        } while (!stop.await(tickMs, TimeUnit.MILLISECONDS));
        return Optional.empty();
    }

    void untilStopped(Renewal renewal) throws InterruptedException {
        boolean topicsChecked = false;
        Progress last = null;
        int quietTicks = 0;
        do {
            long nowMs = System.currentTimeMillis();
            Progress present = snapshots.get();
            Progress progress = look(renewal.maybeDeploy(present) ? snapshots.get() : present, true, nowMs);
            quietTicks = progress.equals(last) ? Math.min(quietTicks + 1, QUIET_TICKS) : 0;
            last = progress;
            if (!topicsChecked && display.showsWarnings(nowMs)) {
                topicsChecked = true;
                warnOfMissingTopics(progress);
            }
        } while (!stop.await(quietTicks == QUIET_TICKS ? IDLE_TICK_MS : TICK_MS, TimeUnit.MILLISECONDS));
    }

    private Progress look(Progress progress, boolean mayWait, long nowMs) {
        progress.failures().forEach(failure -> {
            if (!mayWait || !progress.isWait(failure)) {
                throw new PipelineException(failures.of(failure));
            }
            display.warn(failure.title() + " waits until its table or column is back");
        });
        if (Math.abs(nowMs - shownAtMs) >= TICK_MS) {
            shownAtMs = nowMs;
            storage.require();
            display.show(progress, nowMs);
            onTick.run();
        }
        return progress;
    }

    /** A run without an end has no last check that would find a misspelt topic. */
    private void warnOfMissingTopics(Progress progress) {
        try {
            new Audit(progress)
                    .missingTopics(cluster.topicsWithInternal()).stream()
                            .filter(Finding::fails)
                            .forEach(finding -> display.warn(finding.text()));
        } catch (RetriableException e) {
            LOG.warn("The topics of sinks and jobs are not checked: error={}", e.toString());
        }
    }
}
