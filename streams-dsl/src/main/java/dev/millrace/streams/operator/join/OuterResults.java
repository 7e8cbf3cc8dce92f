package dev.millrace.streams.operator.join;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.operator.CommittedLong;
import dev.millrace.streams.operator.EventClock;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.plan.StoreSpec;
import dev.millrace.streams.state.DeadlineStore;
import dev.millrace.streams.state.DeadlineStore.Deadline;
import dev.millrace.streams.state.segment.TimedRow;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a left or outer join sends its results without a partner, and in which order. Both are as in Kafka Streams: the order is by time,
 * right side first, then by key. After a search for closed windows, the next one waits until the window of the last record that Kafka Streams would
 * have read is closed. That may be the newest record, so a result can be up to one window late.
 */
final class OuterResults {

    private static final long NONE = Long.MAX_VALUE;

    /** The outer sides, right before left. */
    private final List<JoinSide> sides;

    private final BiConsumer<JoinSide, TimedRow> sender;
    /** The next search is due when a window of this time is closed. */
    private final CommittedLong awaitedMs;

    OuterResults(
            OperatorSetup setup,
            StoreSpec store,
            JoinSide left,
            JoinSide right,
            BiConsumer<JoinSide, TimedRow> sender) {
        this.sides = Stream.of(right, left).filter(side -> side.isOuter).toList();
        this.awaitedMs = setup.committedLong(store, 'w', NONE);
        this.sender = sender;
    }

    void onWaiting(long timestampMs) {
        awaitedMs.set(Math.min(awaitedMs.get(), timestampMs));
    }

    /** Sends the results of closed windows if a search is due. The window that counts is that of the side whose record has arrived. */
    void maybeSend(JoinSide arrived, long closeTimeMs) {
        if (awaitedMs.get() == NONE || arrived.isClosed(awaitedMs.get(), closeTimeMs)) {
            send(closeTimeMs, () -> false);
        }
    }

    void send(long closeTimeMs, BooleanSupplier timeIsUp) {
        long lastSentMs = EventClock.UNKNOWN;
        for (JoinSide side = nextSide(closeTimeMs); side != null; side = nextSide(closeTimeMs)) {
            Deadline closed = requireNonNull(side.waiting.first());
            lastSentMs = closed.timeMs();
            TimedRow row = side.take(closed);
            if (row != null) {
                sender.accept(side, row);
            }
            if (timeIsUp.getAsBoolean()) {
                return;
            }
        }
        awaitedMs.set(lastReadMs(lastSentMs));
    }

    private @Nullable JoinSide nextSide(long closeTimeMs) {
        JoinSide next = null;
        long nextMs = NONE;
        for (JoinSide side : sides) {
            Deadline closed = side.firstClosed(closeTimeMs);
            if (closed != null && (next == null || closed.timeMs() < nextMs)) {
                next = side;
                nextMs = closed.timeMs();
            }
        }
        return next;
    }

    /** Kafka Streams reads one record beyond the first open window of each side, or to the end if a side has none. */
    private long lastReadMs(long lastSentMs) {
        if (sides.size() == 2) {
            DeadlineStore right = sides.get(0).waiting;
            DeadlineStore left = sides.get(1).waiting;
            Deadline firstRight = right.first();
            Deadline firstLeft = left.first();
            if (firstRight != null && firstLeft != null) {
                return firstLeft.timeMs() >= firstRight.timeMs()
                        ? earlierMs(left.second(), right.firstFrom(firstLeft.timeMs() + 1), firstLeft)
                        : earlierMs(right.second(), left.firstFrom(firstRight.timeMs()), firstRight);
            }
        }
        long lastMs = lastSentMs;
        for (JoinSide side : sides) {
            Deadline last = side.waiting.last();
            lastMs = last == null ? lastMs : Math.max(lastMs, last.timeMs());
        }
        return lastMs == EventClock.UNKNOWN ? NONE : lastMs;
    }

    private static long earlierMs(@Nullable Deadline one, @Nullable Deadline other, Deadline otherwise) {
        if (one == null) {
            return other == null ? otherwise.timeMs() : other.timeMs();
        }
        return other == null ? one.timeMs() : Math.min(one.timeMs(), other.timeMs());
    }
}
