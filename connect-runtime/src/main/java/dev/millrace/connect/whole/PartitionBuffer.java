package dev.millrace.connect.whole;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;

/** Buffers the records of one partition that the consumer has returned and the connector has not got yet, in their order. */
final class PartitionBuffer {

    static final long NONE = -1;

    /** The estimated overhead of a record in all its forms: as consumed, as converted, and in the driver. */
    private static final int RECORD_BYTES = 1_000;

    private static final int BYTES_PER_BYTE = 4;

    /** The high watermarks of the task's plain partitions (see {@link SinkBuffers}), and the turn (iteration) of the task's loop that looked them up. */
    record Ends(long turn, Map<TopicPartition, Long> offsets) {
        long of(PartitionBuffer buffer) {
            return offsets.getOrDefault(buffer.partition, 0L);
        }
    }

    private record Held(ConsumerRecord<byte[], byte[]> record, long bytes) {}

    /** Consecutive records that belong to the same source batch, or to none. Never empty. */
    static final class Run {
        final @Nullable SourceBatch sourceBatch;
        private final Deque<Held> records = new ArrayDeque<>(1);
        long bytes;

        /**
         * The high watermarks from the first lookup after this run began; null until that lookup. As a rule, the run's whole source batch lies below them, as
         * {@link WholeTransactions} explains.
         */
        @Nullable
        Ends ends;

        private Run(@Nullable SourceBatch sourceBatch) {
            this.sourceBatch = sourceBatch;
        }
    }

    final TopicPartition partition;
    final Deque<Run> runs = new ArrayDeque<>(1);
    long bytes;

    /** The mirror that wrote the last polled record; null if no mirror wrote it. */
    @Nullable
    String mirror;

    /** The turn of the task's loop in which the last polled record arrived. It is set only while this buffer is plain. */
    long arrivalTurn = NONE;

    /** The next offset to read while this buffer is {@linkplain #park parked}; else {@link #NONE}. */
    long parkedAt = NONE;

    private Header[] lastHeaders = {};
    private @Nullable SourceBatch lastSourceBatch;

    PartitionBuffer(TopicPartition partition) {
        this.partition = partition;
    }

    /** Buffers a record. Where it has the same header as the previous record, both share one object, since headers take most of a small record's memory. */
    void add(ConsumerRecord<byte[], byte[]> record, Corrections corrections) {
        Header[] headers = record.headers().toArray();
        long size = length(record.key()) + length(record.value());
        boolean differs = headers.length != lastHeaders.length;
        for (int i = 0; i < headers.length; i++) {
            // Read each header's key and value now. Kafka's client decodes them lazily, and until then the header keeps
            // the buffer of its whole fetch in memory.
            String name = headers[i].key();
            byte[] value = headers[i].value();
            if (i < lastHeaders.length
                    && name.equals(lastHeaders[i].key())
                    && Arrays.equals(value, lastHeaders[i].value())) {
                headers[i] = lastHeaders[i];
            } else {
                differs = true;
                size += length(value);
            }
        }
        lastHeaders = headers;
        lastSourceBatch = differs ? corrections.sourceBatchOf(record) : lastSourceBatch;
        if (runs.isEmpty() || !Objects.equals(runs.getLast().sourceBatch, lastSourceBatch)) {
            runs.add(new Run(lastSourceBatch));
        }
        Held held = new Held(with(record, headers), RECORD_BYTES + BYTES_PER_BYTE * size);
        runs.getLast().records.add(held);
        count(runs.getLast(), held.bytes());
    }

    private static long length(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    private static ConsumerRecord<byte[], byte[]> with(ConsumerRecord<byte[], byte[]> record, Header[] headers) {
        return new ConsumerRecord<>(
                record.topic(),
                record.partition(),
                record.offset(),
                record.timestamp(),
                record.timestampType(),
                record.serializedKeySize(),
                record.serializedValueSize(),
                record.key(),
                record.value(),
                new RecordHeaders(headers),
                record.leaderEpoch());
    }

    private void count(Run run, long added) {
        run.bytes += added;
        bytes += added;
    }

    boolean startsWith(@Nullable SourceBatch sourceBatch) {
        return !runs.isEmpty() && Objects.equals(runs.getFirst().sourceBatch, sourceBatch);
    }

    /** Returns the offset of the first buffered record. An empty buffer returns {@link #parkedAt}, which is {@link #NONE} unless the buffer is parked. */
    long firstOffset() {
        return runs.isEmpty()
                ? parkedAt
                : runs.getFirst().records.getFirst().record().offset();
    }

    long endIn(Map<TopicPartition, Long> ends) {
        return ends.getOrDefault(partition, 0L);
    }

    boolean hasRecordBefore(long end) {
        return !runs.isEmpty() && firstOffset() < end;
    }

    /** Moves records of the first run to {@code released}, up to {@code wantedBytes} or the offset {@code end}. Returns the bytes moved. */
    long release(List<ConsumerRecord<byte[], byte[]>> released, long wantedBytes, long end) {
        Run run = runs.getFirst();
        long before = bytes;
        while (!run.records.isEmpty() && before - bytes < wantedBytes && firstOffset() < end) {
            Held held = run.records.removeFirst();
            released.add(held.record());
            count(run, -held.bytes());
        }
        if (run.records.isEmpty()) {
            runs.removeFirst();
        }
        return before - bytes;
    }

    /**
     * Parks this buffer: it takes no further records until {@link #resume} is called. Its newest records are dropped, to be read again later, until about
     * {@code keptBytes} remain. The record that crosses that limit is kept, so that the buffer still shows which source batch comes next.
     */
    void park(long keptBytes) {
        Run run = runs.getLast();
        while (bytes - run.records.getLast().bytes() > keptBytes) {
            count(run, -run.records.removeLast().bytes());
            if (run.records.isEmpty()) {
                runs.removeLast();
                run = runs.getLast();
            }
        }
        parkedAt = run.records.getLast().record().offset() + 1;
    }

    /** Returns the next offset to read; negative if that is not known yet. */
    long position(SinkBuffers.Input input) {
        return isParked() ? parkedAt : input.position(partition);
    }

    void resume(SinkBuffers.Input input) {
        if (isParked()) {
            input.seek(partition, parkedAt);
            parkedAt = NONE;
        }
    }

    boolean isParked() {
        return parkedAt != NONE;
    }
}
