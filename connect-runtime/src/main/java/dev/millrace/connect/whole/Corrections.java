package dev.millrace.connect.whole;

import dev.millrace.connect.mirror.PartitionReader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToLongFunction;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Reads ahead in a partition to find the correction of a row that a mirror has sent and the target has refused. A correction is a later record with the same
 * key. Once one is found, the sink reads its input again, and skips the records that later records supersede.
 *
 * <p>The search is needed when the refused row was written outside a step, which happens in two cases. In the first, the topic has no positions; all source
 * transactions up to the correction are then written together. In the second, the sink's writer has split a step into several transactions; {@link SinkSteps}
 * then begins another step, which includes the correction. Either way, one transaction of the target covers both a skipped row and its correction, so readers
 * don't see a state in which the row is missing. Task's thread only.
 */
public final class Corrections {

    public enum State {
        IDLE,
        READING,
        /** The input has no correction so far. */
        MISSING,
        FOUND
    }

    /**
     * Limits the memory for the keys that a search watches. Besides the refused row's key, a search watches the keys of the rows after it. One statement in the
     * source may correct thousands of rows, and each of them would otherwise need a search of its own.
     */
    private static final int WATCHED_BYTES_MAX = 16 << 20;

    private static final int KEY_OVERHEAD_BYTES = 128;

    /** One search in a partition, from a refused row to the end of the {@link SourceBatch} that has the row's correction. */
    private static final class Search {
        final TopicPartition partition;
        final long start;

        /** Has a bit set for each record that is followed by a record with the same key. Bit 0 stands for the record at {@link #start}. */
        final BitSet superseded = new BitSet();

        Map<ByteBuffer, Long> lastOffsets = new HashMap<>();
        long watchedBytes;
        long position;

        @Nullable
        SourceBatch sourceBatch;

        boolean isOver;

        Search(TopicPartition partition, long start) {
            this.partition = partition;
            this.start = start;
            this.position = start;
        }

        void add(ConsumerRecord<byte[], byte[]> record) {
            isOver |= superseded.get(0) && !Objects.equals(sourceBatch, SourceBatch.of(record));
            if (isOver || record.key() == null) {
                return;
            }
            if (watchedBytes == 0 && record.offset() > start) {
                superseded.set(0); // Compaction has removed the refused record.
            }
            sourceBatch = SourceBatch.of(record);
            ByteBuffer key = ByteBuffer.wrap(record.key());
            Long before = lastOffsets.replace(key, record.offset());
            if (before != null) {
                superseded.set(Math.toIntExact(before - start));
            } else if (watchedBytes < WATCHED_BYTES_MAX) {
                lastOffsets.put(key, record.offset());
                watchedBytes += KEY_OVERHEAD_BYTES + record.key().length;
            }
        }
    }

    private final PartitionReader reader;
    private final List<Search> found = new ArrayList<>();
    private @Nullable Search search;

    public Corrections(PartitionReader reader) {
        this.reader = reader;
    }

    /** Starts the search for a refused row's correction. Returns false if the row is known to be superseded already, so that another search can't help. */
    boolean await(TopicPartition partition, long offset) {
        if (search == null || search.start != offset || !search.partition.equals(partition)) {
            search = new Search(partition, offset);
        }
        return !isSuperseded(partition, offset);
    }

    public void onAccepted() {
        search = null;
    }

    void onRevoked(Collection<TopicPartition> partitions) {
        search = null;
        found.removeIf(done -> partitions.contains(done.partition));
    }

    /** Forgets each finished search that has no records left to skip, because all its superseded records lie before these written offsets. */
    public void onWritten(Map<TopicPartition, Long> offsets) {
        found.removeIf(done -> offsets.getOrDefault(done.partition, 0L) >= done.start + done.superseded.length());
    }

    /**
     * Reads the next records of the open search.
     *
     * @param ends returns the offset at which the search must stop in a partition; negative if that offset is not known yet
     */
    public State readOn(ToLongFunction<TopicPartition> ends) {
        Search open = search;
        long end = open == null ? -1 : ends.applyAsLong(open.partition);
        if (open == null || end < 0) {
            return State.IDLE;
        }
        if (open.position < end && !open.isOver) {
            open.position = reader.read(open.partition, open.position, end, open::add);
            return State.READING;
        }
        if (!open.superseded.get(0)) {
            return State.MISSING;
        }
        open.lastOffsets = Map.of();
        found.add(open);
        search = null;
        return State.FOUND;
    }

    /** Returns whether a search has found a correction, so that {@link #isSuperseded} may be true for some record. */
    public boolean hasFound() {
        return !found.isEmpty();
    }

    public boolean isSuperseded(TopicPartition partition, long offset) {
        for (int i = 0; i < found.size(); i++) {
            Search done = found.get(i);
            if (done.partition.equals(partition)
                    && offset >= done.start
                    && offset < done.position
                    && done.superseded.get((int) (offset - done.start))) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the source batch in which a record is to be written. That is the record's own source batch, unless a correction was found in a later source batch
     * of the same mirror. The record then joins the latest such source batch, so that it is written together with the correction.
     */
    @Nullable
    SourceBatch sourceBatchOf(ConsumerRecord<?, ?> record) {
        SourceBatch sourceBatch = SourceBatch.of(record);
        for (Search done : found) {
            SourceBatch later = done.sourceBatch;
            if (sourceBatch != null
                    && later != null
                    && later.mirror().equals(sourceBatch.mirror())
                    && later.number() > sourceBatch.number()) {
                sourceBatch = later;
            }
        }
        return sourceBatch;
    }
}
