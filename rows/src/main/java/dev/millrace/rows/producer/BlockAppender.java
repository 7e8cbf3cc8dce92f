package dev.millrace.rows.producer;

import dev.millrace.rows.ClientInternals;
import dev.millrace.rows.binary.BinaryOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.invoke.VarHandle;
import java.util.Collections;
import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.internals.ProducerBatch;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;

/**
 * Writes runs of records into an open batch of Kafka's producer, without objects for each. Kafka has no API for that, so this sets the batch's
 * private counters. The version of its clients is pinned, and a test compares the result with that of their own appends. One thread at a time.
 */
final class BlockAppender {
    /** The records of a run share one future. Each split of a refused batch chains another to it for each record, and Kafka follows that chain by recursion. */
    private static final int RUN_RECORDS_MAX = 128;

    /** The length, attributes, time, offset, and lengths of key and value. */
    private static final int FRAME_BYTES_MAX = 32;

    private static final VarHandle BUILDER =
            ClientInternals.handle(ProducerBatch.class, "recordsBuilder", MemoryRecordsBuilder.class);
    private static final VarHandle THUNKS = ClientInternals.handle(ProducerBatch.class, "thunks", List.class);
    private static final VarHandle BATCH_RECORDS =
            ClientInternals.handle(ProducerBatch.class, "recordCount", int.class);
    private static final VarHandle STREAM =
            ClientInternals.handle(MemoryRecordsBuilder.class, "appendStream", DataOutputStream.class);
    private static final VarHandle RECORDS =
            ClientInternals.handle(MemoryRecordsBuilder.class, "numRecords", int.class);
    private static final VarHandle BYTES =
            ClientInternals.handle(MemoryRecordsBuilder.class, "uncompressedRecordsSizeInBytes", int.class);
    private static final VarHandle LAST_OFFSET =
            ClientInternals.handle(MemoryRecordsBuilder.class, "lastOffset", Long.class);
    private static final VarHandle BASE_TIMESTAMP =
            ClientInternals.handle(MemoryRecordsBuilder.class, "baseTimestamp", Long.class);

    private final BinaryOutput run = new BinaryOutput();

    /**
     * Appends one run of rows, and returns their number: 0 if the batch is full or closed. The caller holds the lock of the batch's queue.
     *
     * @param rows has the wanted rows of the block from the index {@code from} to before {@code to}
     */
    int append(ProducerBatch batch, RecordBlock block, int[] rows, int from, int to, long nowMs) {
        ProducerRecord<byte[], byte[]> first = block.record(rows[from], null);
        long timestamp = first.timestamp() == null ? nowMs : first.timestamp();
        if (batch.tryAppend(
                        timestamp, first.key(), first.value(), first.headers().toArray(), null, nowMs)
                == null) {
            return 0;
        }
        var builder = (MemoryRecordsBuilder) BUILDER.get(batch);
        long timestampDelta = timestamp - (Long) BASE_TIMESTAMP.get(builder);
        int end = Math.min(to, from + RUN_RECORDS_MAX);
        int records = builder.numRecords();
        int next = from + 1;
        run.begin(0);
        while (next < end
                && builder.hasRoomFor(run.size() + block.bytes(rows[next]) + block.headerBytes() + FRAME_BYTES_MAX)) {
            block.write(rows[next++], timestampDelta, records++, run);
        }
        addRun(batch, builder, records);
        return next - from;
    }

    /** @param records the number of records in the batch, including the run */
    private void addRun(ProducerBatch batch, MemoryRecordsBuilder builder, int records) {
        try {
            ((DataOutputStream) STREAM.get(builder)).write(run.array(), 0, run.size());
        } catch (IOException e) {
            throw new KafkaException("A batch could not be compressed", e);
        }
        BYTES.set(builder, (int) BYTES.get(builder) + run.size());
        RECORDS.set(builder, records);
        LAST_OFFSET.set(builder, Long.valueOf(records - 1));
        BATCH_RECORDS.set(batch, records);
        @SuppressWarnings("unchecked")
        var thunks = (List<Object>) THUNKS.get(batch);
        thunks.addAll(Collections.nCopies(records - thunks.size(), thunks.get(thunks.size() - 1)));
    }
}
