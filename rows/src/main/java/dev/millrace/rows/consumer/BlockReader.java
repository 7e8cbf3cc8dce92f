package dev.millrace.rows.consumer;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.binary.BinaryInput;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.BufferSupplier;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Divides the fetched batches of a partition into blocks. It uncompresses no more than a block needs. One thread at a time. */
final class BlockReader {
    private static final int READ_BYTES = 4 << 10;
    private static final int LENGTH_BYTES_MAX = 5;

    /** Ends a block of large records, whose array would otherwise be copied again and again as it grows. */
    private static final int BLOCK_BYTES_MAX = 1 << 20;

    private final TopicPartition partition;
    private final Iterator<? extends RecordBatch> batches;
    private final AbortedBatches aborted;
    private final boolean checksCrcs;
    private final BufferSupplier buffers;

    private record OpenBatch(FetchedBlock.Origin origin, InputStream records, long nextOffset, int leaderEpoch) {}

    private @Nullable OpenBatch open;

    private int recordsLeft;
    private long nextOffset;
    private int leaderEpoch = RecordBatch.NO_PARTITION_LEADER_EPOCH;
    private int lastBlockRecords;

    /** Has the records of the present block up to {@link #position}, and then those that were read ahead. */
    private byte[] bytes = {};

    private int position;
    private int limit;
    private @Nullable KafkaException failure;

    /** @param batches of message format 2 */
    BlockReader(
            TopicPartition partition,
            long offset,
            Iterator<? extends RecordBatch> batches,
            AbortedBatches aborted,
            boolean checksCrcs,
            BufferSupplier buffers) {
        this.partition = partition;
        this.nextOffset = offset;
        this.batches = batches;
        this.aborted = aborted;
        this.checksCrcs = checksCrcs;
        this.buffers = buffers;
    }

    /** Returns the offset after all that was read, including markers and aborted records. */
    long nextOffset() {
        return nextOffset;
    }

    int leaderEpoch() {
        return leaderEpoch;
    }

    boolean isAtEnd() {
        return failure == null && open == null && !batches.hasNext();
    }

    /** Returns the uncompressed size of the last block. */
    int blockBytes() {
        return position;
    }

    /**
     * Returns the next records; none at the end.
     *
     * @throws KafkaException for a damaged batch, once the records before it have been returned
     */
    FetchedBlock next(int recordsMax) {
        if (failure != null) {
            throw failure;
        }
        var block = new FetchedBlock(partition, Math.min(lastBlockRecords, recordsMax));
        dropReadBytes(new byte[Math.min(position, BLOCK_BYTES_MAX) + 2 * READ_BYTES]);
        try {
            while (block.size() < recordsMax && position < BLOCK_BYTES_MAX && (open != null || batches.hasNext())) {
                if (open == null) {
                    enter((DefaultRecordBatch) batches.next());
                } else if (recordsLeft > 0) {
                    readRecord(open, block);
                } else {
                    leave(open);
                }
            }
        } catch (IOException | ValueException | RuntimeException e) { // Decompressors throw many kinds.
            failure = new KafkaException(
                    "The records of " + partition + " at offset " + nextOffset + " are damaged: " + e.getMessage(), e);
        }
        if (failure != null && block.isEmpty()) {
            throw failure;
        }
        // A reader may hold thousands of small blocks.
        block.finish(position < READ_BYTES ? Arrays.copyOf(bytes, position) : bytes);
        lastBlockRecords = block.size();
        return block;
    }

    private void enter(DefaultRecordBatch batch) {
        if (checksCrcs) {
            batch.ensureValid();
        }
        recordsLeft = Objects.requireNonNull(batch.countOrNull());
        if (aborted.isAborted(batch) || batch.isControlBatch() || recordsLeft == 0) {
            moveTo(batch.nextOffset(), batch.partitionLeaderEpoch());
        } else {
            var origin = new FetchedBlock.Origin(
                    batch.baseOffset(),
                    batch.baseTimestamp(),
                    batch.maxTimestamp(),
                    batch.timestampType(),
                    Optional.of(batch.partitionLeaderEpoch())
                            .filter(epoch -> epoch != RecordBatch.NO_PARTITION_LEADER_EPOCH));
            open = new OpenBatch(
                    origin, batch.recordInputStream(buffers), batch.nextOffset(), batch.partitionLeaderEpoch());
        }
    }

    private void readRecord(OpenBatch batch, FetchedBlock block) throws IOException, ValueException {
        require(batch, LENGTH_BYTES_MAX); // Each record is longer.
        BinaryInput head = BinaryInput.ofRange(bytes, position, position + LENGTH_BYTES_MAX);
        int length = Math.addExact(head.readInt(), LENGTH_BYTES_MAX - head.remaining());
        require(batch, length);
        block.add(batch.origin, bytes, head.skip(0), position + length, nextOffset);
        position += length;
        recordsLeft--;
        if (block.isEmpty()) {
            dropReadBytes(bytes);
        } else {
            moveTo(block.offset(block.size() - 1) + 1, batch.leaderEpoch);
        }
    }

    private void require(OpenBatch batch, int length) throws IOException {
        while (limit - position < length) {
            if (bytes.length - limit < READ_BYTES) {
                bytes = Arrays.copyOf(bytes, Math.multiplyExact(2, bytes.length));
            }
            int read = batch.records.read(bytes, limit, READ_BYTES);
            if (read < 0) {
                throw new EOFException("a batch ends before its last record");
            }
            limit += read;
        }
    }

    private void leave(OpenBatch batch) throws IOException {
        if (position < limit || batch.records.read() >= 0) {
            throw new IOException("a batch has more records than it states");
        }
        moveTo(batch.nextOffset, batch.leaderEpoch); // Compaction may have removed its last records.
        close();
    }

    private void moveTo(long offset, int epoch) {
        nextOffset = Math.max(nextOffset, offset);
        leaderEpoch = epoch;
    }

    private void dropReadBytes(byte[] target) {
        System.arraycopy(bytes, position, target, 0, limit - position);
        bytes = target;
        limit -= position;
        position = 0;
    }

    /** Frees the decompressor of the open batch, which may have memory outside the heap. */
    void close() {
        if (open != null) {
            Utils.closeQuietly(open.records, "a fetched batch");
            open = null;
        }
    }
}
