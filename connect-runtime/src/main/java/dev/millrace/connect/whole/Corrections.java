package dev.millrace.connect.whole;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Looks ahead for a later record of a mirror's row that the target has refused. The sink then reads its input again without the rows
 * that are superseded up to there. All transactions up to the correction become one, so no reader of the target misses such a row.
 * This serves records outside steps, such as those of a first load. Task's thread only.
 */
public final class Corrections {

    public enum State {
        IDLE,
        READING,
        /** The input has no correction so far. */
        MISSING,
        FOUND
    }

    /** The rows after the refused one are watched too, since one statement may correct thousands. */
    private static final int WATCHED_BYTES_MAX = 16 << 20;

    private static final int KEY_OVERHEAD_BYTES = 128;

    /** One reading, from a refused row to the end of the source batch that corrects it. */
    private static final class Search {
        final TopicPartition partition;
        final long start;

        /** Counted from the start. */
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
                superseded.set(0); // By compaction.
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

    private final WholeTransactions.Input input;
    private final List<Search> found = new ArrayList<>();
    private @Nullable Search search;

    Corrections(WholeTransactions.Input input) {
        this.input = input;
    }

    /** Notes a refused row. Returns false if its correction has not helped. */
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

    /** Forgets the corrections whose rows lie before these offsets. */
    public void onWritten(Map<TopicPartition, Long> offsets) {
        found.removeIf(done -> offsets.getOrDefault(done.partition, 0L) >= done.start + done.superseded.length());
    }

    public State readOn() {
        Search open = search;
        Map<TopicPartition, Long> ends = open == null ? null : input.highWatermarks(Set.of(open.partition));
        if (open == null || ends == null) {
            return State.IDLE;
        }
        long end = ends.getOrDefault(open.partition, 0L);
        if (open.position < end && !open.isOver) {
            open.position = input.read(open.partition, open.position, end, open::add);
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

    /** Returns whether any row may be superseded. */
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

    /** Returns a record's own source batch, or that of the last correction after it. */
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
