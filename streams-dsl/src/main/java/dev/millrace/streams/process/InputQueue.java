package dev.millrace.streams.process;

import dev.millrace.rows.consumer.FetchedBlock;
import dev.millrace.rows.contract.batch.RowBatch;
import dev.millrace.streams.plan.time.InputRule;
import dev.millrace.streams.plan.time.TimePolicy;
import dev.millrace.streams.process.progress.OffsetMetadata;
import dev.millrace.streams.process.progress.Watermarks;
import dev.millrace.streams.record.RelationBatch;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The records of a partition that wait to be processed, in the lists in which they were polled. Only the first record is
 * deserialized: its event time decides which partition is next.
 */
final class InputQueue {

    static final long NO_TIMESTAMP = -1;

    /** After each refused batch, twice as many records go one by one, up to this number. */
    private static final int SINGLES_MAX = 1 << 17;

    final TopicPartition partition;
    final InputRule rule;
    private final TaskGraph.Source source;
    private final Counters counters;
    private final LongAdder taken;
    private final ArrayDeque<List<ConsumerRecord<byte[], byte[]>>> batches = new ArrayDeque<>();
    private List<ConsumerRecord<byte[], byte[]>> batch = List.of();
    private int next;
    private int waiting;
    private int singlesLeft;
    private int singlesAfterRefusal = RowBatch.ROWS_MIN;

    /** The records that have bypassed the topic, and that the counters lack. */
    private long bypassed;

    /** The records from the limit on. They don't count as waiting. */
    private final ArrayDeque<List<ConsumerRecord<byte[], byte[]>>> heldBatches = new ArrayDeque<>();

    private int held;
    private long limit = StreamTask.NO_LIMIT;

    /** The next record, if {@link #headTimestampMs} is not {@link #NO_TIMESTAMP}. */
    private @Nullable ConsumerRecord<byte[], byte[]> head;

    private long headTimestampMs = NO_TIMESTAMP;
    private long partitionTimeMs;
    private long previousMs = NO_TIMESTAMP;

    /** No later record with an event time has been processed. */
    private long lastOffset;

    /** The event time of a head that jumps, and the first other event time behind it. */
    private long jumpMs = NO_TIMESTAMP;

    private long afterJumpMs = NO_TIMESTAMP;

    /** Since when the task has waited for this partition while others had records; null while it does not. */
    private @Nullable Long emptySinceMs;

    InputQueue(
            TopicPartition partition,
            TaskGraph.Source source,
            InputRule rule,
            @Nullable OffsetAndMetadata committed,
            Counters counters) {
        this.counters = counters;
        this.taken = counters.read.of(partition.topic());
        this.rule = rule;
        this.partition = partition;
        this.source = source;
        this.partitionTimeMs = OffsetMetadata.partitionTimeMs(committed);
        this.lastOffset = committed == null ? -1 : committed.offset() - 1;
    }

    void add(List<ConsumerRecord<byte[], byte[]>> polled) {
        if (limit == StreamTask.NO_LIMIT) {
            admit(polled);
        } else if (!polled.isEmpty()) {
            heldBatches.add(polled);
            held += polled.size();
            limit(limit);
        }
    }

    /** Implements {@link StreamTask#limit}. */
    void limit(long offset) {
        limit = offset;
        while (held > 0 && heldBatches.element().get(0).offset() < limit) {
            List<ConsumerRecord<byte[], byte[]>> first = heldBatches.remove();
            int count = first.size();
            while (first.get(count - 1).offset() >= limit) {
                count--;
            }
            if (count < first.size()) {
                heldBatches.addFirst(List.copyOf(first.subList(count, first.size())));
            }
            held -= count;
            admit(first.subList(0, count));
        }
    }

    int unprocessed() {
        return size() + held;
    }

    private void admit(List<ConsumerRecord<byte[], byte[]>> polled) {
        if (!polled.isEmpty()) {
            batches.add(polled);
            waiting += polled.size();
            emptySinceMs = null;
            jumpMs = NO_TIMESTAMP;
        }
    }

    int size() {
        return waiting + (head == null ? 0 : 1);
    }

    /** Returns how long the task has waited for this empty partition. The first call starts the wait. */
    long waitedMs(long nowMs) {
        if (emptySinceMs == null) {
            emptySinceMs = nowMs;
        }
        return nowMs - emptySinceMs;
    }

    long partitionTimeMs() {
        return partitionTimeMs;
    }

    /**
     * Returns the time of the last watermark that the processed records have reached.
     *
     * @param fetchedUntil the offset after the last added record or marker
     */
    long watermarkMs(Watermarks watermarks, long fetchedUntil) {
        long waitingOffset = firstWaitingOffset();
        return watermarks.timeMs(waitingOffset >= 0 ? waitingOffset : fetchedUntil, lastOffset);
    }

    /** Returns the offset of the first unprocessed record, or -1 if all are processed. */
    long firstWaitingOffset() {
        if (head != null) {
            return head.offset();
        }
        if (next < batch.size()) {
            return batch.get(next).offset();
        }
        List<ConsumerRecord<byte[], byte[]>> first = batches.isEmpty() ? heldBatches.peek() : batches.peek();
        return first == null ? -1 : first.get(0).offset();
    }

    /** Returns the event time of the next record, or -1 if there is none. Drops records that can't be read. */
    long headTimestampMs() {
        while (head == null && waiting > 0) {
            ConsumerRecord<byte[], byte[]> record = take();
            headTimestampMs = source.prepare(record, partitionTimeMs);
            head = headTimestampMs < 0 ? null : record;
        }
        return head == null ? NO_TIMESTAMP : headTimestampMs;
    }

    /**
     * Returns the time that decides the turn of the head, which must exist. A wrong timestamp in the future would hold up all records behind it,
     * so a head that jumps goes no later than those.
     */
    long turnMs() {
        return headJumps() && afterJumpMs() >= 0 ? Math.min(headTimestampMs, afterJumpMs) : headTimestampMs;
    }

    /** Returns whether the head jumps, and no record behind it tells yet whether its timestamp is wrong. */
    boolean isTurnUnknown() {
        return headJumps() && afterJumpMs() < 0;
    }

    private boolean headJumps() {
        return rule.jumpMsMax() != TimePolicy.NEVER
                && headTimestampMs - Math.max(0, partitionTimeMs) > rule.jumpMsMax();
    }

    private long afterJumpMs() {
        if (jumpMs != headTimestampMs) {
            jumpMs = headTimestampMs;
            afterJumpMs = otherTimeIn(batch, next);
            for (var later = batches.iterator(); afterJumpMs < 0 && later.hasNext(); ) {
                afterJumpMs = otherTimeIn(later.next(), 0);
            }
        }
        return afterJumpMs;
    }

    private long otherTimeIn(List<ConsumerRecord<byte[], byte[]>> records, int from) {
        for (int index = from; index < records.size(); index++) {
            long timestampMs = source.peek(records.get(index), partitionTimeMs);
            if (timestampMs >= 0 && timestampMs != headTimestampMs) {
                return timestampMs;
            }
        }
        return NO_TIMESTAMP;
    }

    /** Processes the next record. */
    void processHead() {
        ConsumerRecord<byte[], byte[]> record = head;
        if (record == null) {
            throw new IllegalStateException("Nothing waits in " + partition);
        }
        head = null;
        lastOffset = record.offset();
        advanceTime();
        source.process(record, headTimestampMs);
    }

    private void advanceTime() {
        if (headTimestampMs != previousMs) {
            // A jump counts once a second record with another time confirms it.
            partitionTimeMs =
                    Math.max(partitionTimeMs, headJumps() ? Math.min(headTimestampMs, previousMs) : headTimestampMs);
            previousMs = headTimestampMs;
            jumpMs = NO_TIMESTAMP;
        }
    }

    /** Processes the records behind the last head as one batch, if the operators take that. Returns their number. */
    int processRun(int recordsMax) {
        if (singlesLeft > 0) {
            singlesLeft--;
            return 0;
        }
        if (!(batch instanceof FetchedBlock block) || Math.min(recordsMax, block.size() - next) < RowBatch.ROWS_MIN) {
            return 0;
        }
        FetchedBlock run = block.subList(next, next + Math.min(recordsMax, block.runEnd(next) - next));
        RelationBatch rows = run.size() < RowBatch.ROWS_MIN ? null : source.prepareAll(run);
        if (rows == null || !process(rows)) {
            singlesLeft = Math.max(run.size(), singlesAfterRefusal);
            singlesAfterRefusal = Math.min(2 * singlesAfterRefusal, SINGLES_MAX);
            return 0;
        }
        singlesAfterRefusal = Math.max(RowBatch.ROWS_MIN, singlesAfterRefusal / 2);
        lastOffset = run.offset(run.size() - 1);
        skip(run.size());
        return run.size();
    }

    private boolean process(RelationBatch rows) {
        if (!source.processAll(rows)) {
            return false;
        }
        for (long timestampMs : rows.timestampsMs()) {
            headTimestampMs = timestampMs;
            advanceTime();
        }
        return true;
    }

    /** Processes a record that has bypassed its topic, within the step of another task. Records that have come through the topic go first. */
    void processBypassed(LocalRecord record) {
        if (unprocessed() > 0) {
            add(List.of(record));
            counters.produced.increment();
            counters.consumed.increment();
            while (headTimestampMs() != NO_TIMESTAMP) {
                processHead();
                counters.processed.increment();
            }
            return;
        }
        bypassed++;
        emptySinceMs = null;
        headTimestampMs = source.prepare(record, partitionTimeMs);
        if (headTimestampMs >= 0) {
            lastOffset = record.offset();
            advanceTime();
            source.process(record, headTimestampMs);
        }
    }

    /** Returns false if the rows have to come one by one. */
    boolean processBypassed(RelationBatch rows) {
        boolean isTaken = unprocessed() == 0 && process(rows);
        bypassed += isTaken ? rows.size() : 0;
        return isTaken;
    }

    void countBypassed() {
        if (bypassed > 0) {
            List.of(counters.produced, counters.consumed, counters.processed, taken)
                    .forEach(count -> count.add(bypassed));
            bypassed = 0;
        }
    }

    private ConsumerRecord<byte[], byte[]> take() {
        if (batch.isEmpty()) {
            batch = batches.remove();
        }
        ConsumerRecord<byte[], byte[]> record = batch.get(next);
        skip(1);
        return record;
    }

    private void skip(int records) {
        waiting -= records;
        taken.add(records);
        next += records;
        if (next == batch.size()) {
            // Processed records must not stay reachable until the partition's next turn.
            batch = List.of();
            next = 0;
        }
    }
}
