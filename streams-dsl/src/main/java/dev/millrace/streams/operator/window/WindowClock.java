package dev.millrace.streams.operator.window;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.operator.EventClock;
import dev.millrace.streams.operator.Idleness;
import dev.millrace.streams.operator.OperatorContext;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.plan.WindowStep;
import dev.millrace.streams.plan.time.Windowing;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Decides when the windows of an aggregate close, and has their final results sent if the aggregate sends no others. */
final class WindowClock {

    private final Windowing windowing;
    private final boolean finalOnly;
    private final EventClock clock;
    private final WindowRows rows;
    private final OperatorContext context;
    private final Supplier<FinalResults> newFinals;

    /** Null unless results are held back, by the aggregate or downstream. */
    private @Nullable FinalResults finals;

    WindowClock(OperatorSetup setup, WindowStep.Aggregate step, WindowRows rows) {
        this.windowing = step.windowing();
        this.finalOnly = step.finalOnly();
        this.clock = setup.clock(step.store(), windowing.graceMs());
        this.rows = rows;
        this.context = setup.context();
        FinalResults.Sender sender = finalOnly ? rows::sendFinal : (afterMs, untilMs) -> {};
        this.newFinals = () -> new FinalResults(setup, step.store(), rows, sender, clock.closeTimeMs());
        this.finals = finalOnly ? newFinals.get() : null;
    }

    /** Has the end of the input close all windows. An operator that holds their results back calls it while the task is built. */
    void closeAtEndOfInput() {
        if (finals == null) {
            finals = newFinals.get();
        }
    }

    /** Moves the clock to a record's time. */
    void observe(long timestampMs) {
        clock.observe(timestampMs);
        sendClosed();
    }

    /** Notes that a window has a row. */
    void onRow(long closingMs) {
        if (finals != null) {
            finals.onRow(closingMs);
        }
    }

    boolean onWatermark(long watermarkMs, BooleanSupplier timeIsUp) {
        return clock.advanceInSteps(
                watermarkMs,
                finalOnly ? rows::firstClosingAfter : timeMs -> Long.MAX_VALUE,
                this::sendClosed,
                timeIsUp);
    }

    long earliestHeldMs(long timeMs) {
        long closingMs = finalOnly
                ? rows.firstClosingAfter(Math.max(closeTimeMs(), timeMs - windowing.graceMs()))
                : Long.MAX_VALUE;
        return closingMs == Long.MAX_VALUE
                ? closingMs
                : windowing.earliestResultMs(closingMs - windowing.closingDelayMs());
    }

    void onIdle(Idleness idleness) {
        if (!idleness.isEndOfInput()) {
            closeInSteps(idleness, rows.lastClosingBy(clock.dueTimeMs(idleness)));
        } else if (finals != null) {
            finals.sendUntil(clock.closeTimeMs());
            finals.sendAll(
                    windowing.closingMs(windowing.lastEndMs(Math.max(clock.highestMs(), context.wallClockMs()))),
                    idleness.timeIsUp());
        }
    }

    /** Moves the clock no further than the results are sent, since closed windows expire. */
    private void closeInSteps(Idleness idleness, long lastMs) {
        long stepMs = clock.closeTimeMs();
        do {
            stepMs = finalOnly ? Math.min(rows.firstClosingAfter(stepMs), lastMs) : lastMs;
            clock.onIdle(idleness, stepMs);
            sendClosed();
        } while (stepMs < lastMs && !idleness.timeIsUp().getAsBoolean());
    }

    boolean sendsFinalOnly() {
        return finalOnly;
    }

    /** Returns the latest end of a closed window; negative if there is none. */
    long closedEndMs() {
        return Math.max(closeTimeMs(), EventClock.UNKNOWN) - windowing.closingDelayMs();
    }

    long timeMs() {
        return clock.timeMs();
    }

    /** Returns the time up to which all closing times have passed. */
    long closeTimeMs() {
        return finals == null ? clock.closeTimeMs() : Math.max(clock.closeTimeMs(), finals.sentUntilMs());
    }

    boolean isClosed(long closingMs) {
        return closingMs <= clock.closeTimeMs() || (finals != null && finals.isSent(closingMs));
    }

    /** Returns whether the current record is late for a window. That may still be open for the records of slower partitions. */
    boolean isLate(long closingMs) {
        return closingMs <= recordCloseTimeMs() || (finals != null && finals.isSent(closingMs));
    }

    /** Returns whether a window for which the record is late is within its grace period, so that the end of an input has closed it. */
    boolean isClosedEarly(long closingMs) {
        long closeTimeMs = recordCloseTimeMs();
        return closingMs > closeTimeMs && finals != null && finals.hasSentAfter(closeTimeMs);
    }

    /** See {@link EventClock#recordCloseTimeMs}. */
    long recordCloseTimeMs() {
        return clock.recordCloseTimeMs();
    }

    /** Returns whether a window's row is part of the table: at once, or from its final result on. */
    boolean isPublished(long closingMs) {
        return !finalOnly || requireNonNull(finals).isSent(closingMs);
    }

    private void sendClosed() {
        if (finalOnly) {
            requireNonNull(finals).sendUntil(clock.closeTimeMs());
        }
    }
}
