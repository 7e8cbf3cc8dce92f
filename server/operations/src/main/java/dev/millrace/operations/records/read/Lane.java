package dev.millrace.operations.records.read;

import static java.util.Objects.requireNonNull;

import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * The progress of a scan in one partition. Its position passes a record only when the scan hands the record out or passes it
 * over, so a cursor neither skips nor repeats one. One thread.
 */
final class Lane {

    /** The numbers of a lane in a cursor. */
    static final int COLUMNS = 6;

    private static final long WIDTH_MAX = 1L << 40;

    /** A read below either figure is dominated by its round trip, and the next is wider. */
    private static final long QUICK_MS = 60;

    private static final long FEW_RECORDS = 100;

    private final int partition;
    private final boolean backward;
    private final Deque<Step> steps = new ArrayDeque<>();

    /** The offsets that are left: from {@code low} to before {@code high}. */
    private long low;

    private long high;

    /** The timestamp that the lane has reached. The next match is expected there or beyond. */
    private long timestamp;

    /** The offsets of the next backward read. */
    private long width;

    Lane(int partition, boolean backward, long low, long high, long width) {
        this.partition = partition;
        this.backward = backward;
        this.low = low;
        this.high = high;
        this.width = Math.max(1, Math.min(width, WIDTH_MAX));
        this.timestamp = backward ? Long.MAX_VALUE : Long.MIN_VALUE;
    }

    /** Restores a lane from its {@link #row()}, within the offsets that the partition still has. */
    static Lane of(long[] row, long beginning, long end) {
        var lane = new Lane((int) row[0], row[1] == 1, Math.max(row[2], beginning), Math.min(row[3], end), row[4]);
        lane.timestamp = row[5];
        return lane;
    }

    long[] row() {
        return new long[] {partition, backward ? 1 : 0, low, high, width, timestamp};
    }

    /** Orders lanes by their turn. Of two at one timestamp, the lane with a match at hand is first. */
    static int compare(Lane a, Lane b) {
        Lane first = a.backward ? b : a;
        Lane second = a.backward ? a : b;
        if (a.timestamp != b.timestamp) {
            return Long.compare(first.timestamp, second.timestamp);
        }
        return a.hasMatch() != b.hasMatch()
                ? Boolean.compare(b.hasMatch(), a.hasMatch())
                : Integer.compare(first.partition, second.partition);
    }

    int partition() {
        return partition;
    }

    boolean isBackward() {
        return backward;
    }

    long remaining() {
        return Math.max(0, high - low);
    }

    boolean hasMatch() {
        return !steps.isEmpty();
    }

    long keptBytes() {
        return steps.stream().mapToLong(Step::bytes).sum();
    }

    Window open(Window.Quota quota) {
        return new Window(backward ? Math.max(low, high - width) : low, high, backward, quota);
    }

    /** Takes the result of a read. A backward read that has not reached its end is of no use, and the next is narrower. */
    void accept(Window window, long elapsedMs, Tally tally) {
        if (backward && !window.isComplete()) {
            width = window.hasAdvanced() ? Math.max(1, Math.min(width, remaining()) / 8) : width;
            return;
        }
        Deque<Step> read = window.close();
        if (window.hasOverflowed()) {
            width = high - read.getFirst().from();
        } else if (elapsedMs < 2 * QUICK_MS || window.seen() < FEW_RECORDS) {
            width = Math.min(WIDTH_MAX, width * (elapsedMs < QUICK_MS ? 4 : 2));
        }
        read.forEach(backward ? steps::addFirst : steps::addLast);
        passGaps(tally);
    }

    /** Hands out the match at hand. */
    ConsumerRecord<byte[], byte[]> take(Tally tally) {
        ConsumerRecord<byte[], byte[]> match = requireNonNull(pass(tally).match());
        passGaps(tally);
        return match;
    }

    /** Frees the records at hand. They are read again in their turn. */
    void forget() {
        steps.clear();
    }

    private void passGaps(Tally tally) {
        while (!steps.isEmpty() && steps.getFirst().match() == null) {
            pass(tally);
        }
        if (!steps.isEmpty()) {
            timestamp = steps.getFirst().timestamp();
        }
    }

    private Step pass(Tally tally) {
        Step step = steps.removeFirst();
        if (backward) {
            high = step.from();
        } else {
            low = step.to();
        }
        timestamp = step.tally().examined() > 0 ? step.timestamp() : timestamp;
        tally.add(step.tally());
        return step;
    }
}
