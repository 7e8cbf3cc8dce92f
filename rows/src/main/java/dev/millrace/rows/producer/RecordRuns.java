package dev.millrace.rows.producer;

import dev.millrace.rows.contract.batch.ColumnVector;
import dev.millrace.rows.contract.batch.RowBatch;
import dev.millrace.rows.contract.batch.VectorType;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/**
 * Joins consecutive records with the same partition, timestamp and headers into blocks, for a producer within a transaction. A store's flush and the results of a
 * load consist of such runs. The order of all records stays. One thread at a time.
 */
public final class RecordRuns {

    private static final int BLOCK_RECORDS_MAX = 512;

    /** A larger record gains nothing from a block, and would be copied once more. */
    private static final int RECORD_BYTES_MAX = 1024;

    private final OpenBatches batches;
    private final Consumer<ProducerRecord<byte[], byte[]>> single;
    private final ColumnVector keys = new ColumnVector(VectorType.BYTES, 0, BLOCK_RECORDS_MAX);
    private final ColumnVector values = new ColumnVector(VectorType.BYTES, 0, BLOCK_RECORDS_MAX);
    private @Nullable ProducerRecord<byte[], byte[]> first;
    private long length;
    private int held;

    /** @param single sends a record with a callback */
    public RecordRuns(OpenBatches batches, Consumer<ProducerRecord<byte[], byte[]>> single) {
        this.batches = batches;
        this.single = single;
    }

    /** Sends a record, or holds a copy of it until the run ends. The first records of a run go at once, so a low rate pays nothing. */
    public void add(ProducerRecord<byte[], byte[]> record) {
        if (first == null || !RecordBlock.areAlike(first, record) || !suitsBlock(record)) {
            endRun();
            first = record;
        }
        if (++length <= RowBatch.ROWS_MIN) {
            single.accept(record);
            return;
        }
        if (held == 0) {
            first = withOwnHeaders(record);
        }
        keys.set(held, record.key());
        values.set(held++, record.value());
        if (held == BLOCK_RECORDS_MAX) {
            sendHeld();
        }
    }

    /** Sends the held records. Call it before each flush, commit and pause. */
    public void endRun() {
        sendHeld();
        first = null;
        length = 0;
    }

    private boolean suitsBlock(ProducerRecord<byte[], byte[]> record) {
        return record.value().length + (record.key() == null ? 0 : record.key().length) <= RECORD_BYTES_MAX
                && (record.partition() != null || batches.partitionCount(record.topic()) == 1);
    }

    /** The sender may use the arrays of its headers again. */
    private static ProducerRecord<byte[], byte[]> withOwnHeaders(ProducerRecord<byte[], byte[]> record) {
        var copy = new ProducerRecord<>(
                record.topic(), record.partition(), record.timestamp(), record.key(), record.value());
        record.headers()
                .forEach(header -> copy.headers()
                        .add(
                                header.key(),
                                header.value() == null ? null : header.value().clone()));
        return copy;
    }

    private void sendHeld() {
        if (first != null && held > 0) {
            int partition = Objects.requireNonNullElse(first.partition(), 0);
            var block = new RecordBlock(
                    first.topic(), partition, first.timestamp(), first.key() == null ? null : keys, values, held);
            first.headers().forEach(block::addHeader);
            batches.appendAll(partition, block, IntStream.range(0, held).toArray(), single);
            keys.clear();
            values.clear();
            held = 0;
        }
    }
}
