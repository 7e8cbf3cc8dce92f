package dev.millrace.streams.operator.window;

import dev.millrace.streams.operator.CommittedLong;
import dev.millrace.streams.operator.OperatorContext;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.Origin;
import dev.millrace.streams.plan.StoreSpec;
import java.util.function.BooleanSupplier;

/**
 * Sends the result of each window once, in the order of the {@linkplain Windowing closing times}. Its progress is committed with the task's
 * offsets.
 *
 * <p>The end of the input also sends windows that lie ahead of both the event time and the wall clock. They stem from wrong timestamps, so their
 * span of closing times is noted apart: the windows before it stay open for the next run.
 */
final class FinalResults {

    /** See {@link WindowRows#sendFinal}. */
    @FunctionalInterface
    interface Sender {
        void send(long afterMs, long untilMs);
    }

    private final WindowRows rows;
    private final Sender sender;
    private final OperatorContext context;
    private final CommittedLong sentUntilMs;
    private final CommittedLong firstAheadMs;
    private final CommittedLong lastAheadMs;

    /** No unsent window closes earlier. */
    private long nextClosingMs = Long.MIN_VALUE;

    /**
     * Continues from the committed progress.
     *
     * @param closeTimeMs up to which windows count as sent if there is none
     */
    FinalResults(OperatorSetup setup, StoreSpec store, WindowRows rows, Sender sender, long closeTimeMs) {
        this.rows = rows;
        this.sender = sender;
        this.context = setup.context();
        this.sentUntilMs = setup.committedLong(store, 's', closeTimeMs);
        this.firstAheadMs = setup.committedLong(store, 'a', Long.MAX_VALUE);
        this.lastAheadMs = setup.committedLong(store, 'z', Long.MIN_VALUE);
    }

    long sentUntilMs() {
        return sentUntilMs.get();
    }

    boolean isSent(long closingMs) {
        return closingMs <= sentUntilMs.get() || (closingMs >= firstAheadMs.get() && closingMs <= lastAheadMs.get());
    }

    /** Returns whether a window with a later closing time is sent. */
    boolean hasSentAfter(long closingMs) {
        return Math.max(sentUntilMs.get(), lastAheadMs.get()) > closingMs;
    }

    /** Notes that a window has a row. */
    void onRow(long closingMs) {
        nextClosingMs = Math.min(nextClosingMs, closingMs);
    }

    /** Sends the windows that close by the time. */
    void sendUntil(long closeTimeMs) {
        long afterMs = sentUntilMs.get();
        if (closeTimeMs <= afterMs) {
            return;
        }
        sentUntilMs.set(closeTimeMs);
        if (closeTimeMs >= nextClosingMs) {
            sendExcept(afterMs, closeTimeMs, firstAheadMs.get(), lastAheadMs.get());
            nextClosingMs = rows.firstClosingAfter(closeTimeMs);
        }
    }

    /** Sends the windows that close by the time, one closing time after the other. Returns false if the time was up before the last. */
    boolean sendInSteps(long closeTimeMs, BooleanSupplier timeIsUp) {
        for (long stepMs = rows.firstClosingAfter(sentUntilMs.get());
                stepMs < closeTimeMs;
                stepMs = rows.firstClosingAfter(stepMs)) {
            sendUntil(stepMs);
            if (timeIsUp.getAsBoolean()) {
                return false;
            }
        }
        sendUntil(closeTimeMs);
        return true;
    }

    /**
     * Sends all windows, unless the time is up before.
     *
     * @param plausibleMs later closing times stem from wrong timestamps
     */
    void sendAll(long plausibleMs, BooleanSupplier timeIsUp) {
        if (!sendInSteps(rows.lastClosingBy(plausibleMs), timeIsUp)) {
            return;
        }
        long afterMs = sentUntilMs.get();
        long lastMs = rows.lastClosingBy(Long.MAX_VALUE);
        if (lastMs > afterMs) {
            long firstSentMs = firstAheadMs.get();
            long lastSentMs = lastAheadMs.get();
            long firstMs = rows.firstClosingAfter(afterMs);
            firstAheadMs.set(lastSentMs > afterMs ? Math.min(firstSentMs, firstMs) : firstMs);
            lastAheadMs.set(Math.max(lastSentMs, lastMs));
            sendExcept(afterMs, lastMs, firstSentMs, lastSentMs);
        }
    }

    private void sendExcept(long afterMs, long untilMs, long firstSentMs, long lastSentMs) {
        if (firstSentMs > lastSentMs) {
            send(afterMs, untilMs);
        } else {
            send(afterMs, Math.min(untilMs, firstSentMs - 1));
            send(Math.max(afterMs, lastSentMs), untilMs);
        }
    }

    /** The results have neither the headers nor the position of the record that closes their window. */
    private void send(long afterMs, long untilMs) {
        if (afterMs < untilMs) {
            Origin current = context.origin();
            context.setOrigin(Origin.NONE);
            sender.send(afterMs, untilMs);
            context.setOrigin(current);
        }
    }
}
