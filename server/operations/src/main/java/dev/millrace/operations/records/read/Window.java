package dev.millrace.operations.records.read;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.connect.errors.DataException;

/**
 * Collects the steps of one read from a partition. Kafka reads forward only, so a backward scan reads a whole range, and keeps
 * its last matches. A forward scan stops when it has enough. One thread.
 */
final class Window {

    /** The most that a window keeps. It always keeps one match. */
    record Quota(int matches, long bytes) {}

    private final long from;
    private final long to;
    private final boolean backward;
    private final Quota quota;
    private final Deque<Step> steps = new ArrayDeque<>();

    private int matches;
    private long keptBytes;
    private long seen;
    private boolean overflowed;

    /** The first offset that is not read yet. */
    private long reached;

    private long gapFrom;
    private long gapTimestamp;
    private Tally gap = new Tally();

    Window(long from, long to, boolean backward, Quota quota) {
        this.from = from;
        this.to = to;
        this.backward = backward;
        this.quota = quota;
        this.reached = from;
        this.gapFrom = from;
    }

    long from() {
        return from;
    }

    long seen() {
        return seen;
    }

    long keptBytes() {
        return keptBytes;
    }

    boolean hasOverflowed() {
        return overflowed;
    }

    boolean isComplete() {
        return reached >= to;
    }

    boolean hasAdvanced() {
        return reached > from;
    }

    /** Takes the partition's next record. Returns false if the record is not wanted, and neither are those after it. */
    boolean add(ConsumerRecord<byte[], byte[]> record, Predicate<ConsumerRecord<byte[], byte[]>> filter) {
        if (record.offset() >= to) {
            reached = to;
            return false;
        }
        if (!backward && (matches >= quota.matches() || keptBytes >= quota.bytes())) {
            return false;
        }
        if (record.offset() >= reached) {
            seen++;
            reached = record.offset() + 1;
            examine(record, filter);
        }
        return true;
    }

    /** Notes the consumer's position, which passes markers, aborted records and the holes of compaction. */
    void reach(long position) {
        reached = Math.max(reached, Math.min(position, to));
    }

    /** Returns the steps, lowest offsets first. */
    Deque<Step> close() {
        closeGap(reached);
        return steps;
    }

    private void examine(ConsumerRecord<byte[], byte[]> record, Predicate<ConsumerRecord<byte[], byte[]>> filter) {
        try {
            if (filter.test(record)) {
                keep(record);
                return;
            }
            gap.addExamined();
        } catch (DataException e) {
            gap.addFailed(record.partition(), record.offset(), e.getMessage());
        }
        if (!backward || gap.examined() == 1) {
            gapTimestamp = record.timestamp();
        }
    }

    private void keep(ConsumerRecord<byte[], byte[]> record) {
        closeGap(record.offset());
        var one = new Tally();
        one.addExamined();
        var step = new Step(record.offset(), reached, record.timestamp(), one, record);
        steps.addLast(step);
        gapFrom = reached;
        matches++;
        keptBytes += step.bytes();
        while (backward && matches > 1 && (matches > quota.matches() || keptBytes > quota.bytes())) {
            Step dropped = steps.removeFirst();
            matches -= dropped.match() == null ? 0 : 1;
            keptBytes -= dropped.bytes();
            overflowed = true;
        }
    }

    private void closeGap(long end) {
        if (end > gapFrom) {
            steps.addLast(new Step(gapFrom, end, gapTimestamp, gap, null));
            gap = new Tally();
        }
        gapFrom = end;
    }
}
