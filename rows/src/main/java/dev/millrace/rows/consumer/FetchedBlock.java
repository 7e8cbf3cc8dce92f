package dev.millrace.rows.consumer;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.binary.BinaryInput;
import dev.millrace.rows.contract.batch.ColumnVector;
import dev.millrace.rows.contract.batch.RowBatch;
import dev.millrace.rows.contract.batch.VectorType;
import java.nio.ByteBuffer;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.DefaultRecord;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/** Fetched records of one partition, as ranges of their uncompressed bytes. Each call of {@link #get} creates a record. One thread at a time. */
public final class FetchedBlock extends AbstractList<ConsumerRecord<byte[], byte[]>> {
    /** The header fields of the batch that a record comes from. */
    record Origin(
            long baseOffset, long baseTimestamp, long maxTimestamp, TimestampType timestampType, int leaderEpoch) {}

    private final TopicPartition partition;
    private final List<Origin> origins;
    private final ColumnVector offsets;
    private final ColumnVector starts;
    private final ColumnVector keys;
    private final ColumnVector values;
    private final RowBatch rows;
    private boolean hasKeys;
    private boolean hasHeaders;

    FetchedBlock(TopicPartition partition, int capacity) {
        this.partition = partition;
        origins = new ArrayList<>(capacity);
        offsets = new ColumnVector(VectorType.INT64, 0, capacity);
        starts = new ColumnVector(VectorType.INT32, 0, capacity);
        keys = new ColumnVector(VectorType.BYTES, 0, capacity);
        values = new ColumnVector(VectorType.BYTES, 0, capacity);
        rows = new RowBatch(new ColumnVector[] {offsets, starts, keys, values}, capacity);
    }

    /** Adds the record in a range of bytes, unless its offset is too low. */
    void add(Origin origin, byte[] bytes, int start, int end, long offsetMin) throws ValueException {
        BinaryInput in = BinaryInput.ofRange(bytes, start, end);
        in.readLong(); // The length.
        in.readByte(); // The attributes.
        in.readLong(); // The time.
        long offset = origin.baseOffset + in.readInt();
        if (offset >= offsetMin) {
            int row = rows.nextRow();
            readRange(in, keys, row);
            readRange(in, values, row);
            hasKeys |= !keys.isNull(row);
            hasHeaders |= in.readInt() != 0 || in.remaining() > 0;
            offsets.setLong(row, offset);
            starts.setLong(row, start);
            origins.add(origin);
            rows.keepRow();
        }
    }

    private static void readRange(BinaryInput in, ColumnVector column, int row) throws ValueException {
        int length = in.readInt();
        if (length < 0) {
            column.setNull(row);
        } else {
            column.setRange(row, in.skip(length), length);
        }
    }

    /** Takes the array that has all added records. */
    void finish(byte[] bytes) {
        keys.share(bytes);
        values.share(bytes);
    }

    public TopicPartition partition() {
        return partition;
    }

    public long offset(int row) {
        return offsets.getLong(row);
    }

    /** Returns null if no record has a key. */
    public @Nullable ColumnVector keys() {
        return hasKeys ? keys : null;
    }

    public ColumnVector values() {
        return values;
    }

    public boolean hasHeaders() {
        return hasHeaders;
    }

    @Override
    public int size() {
        return rows.size();
    }

    @Override
    public ConsumerRecord<byte[], byte[]> get(int row) {
        Origin origin = origins.get(row);
        DefaultRecord record = DefaultRecord.readFrom(
                ByteBuffer.wrap(values.bytes()).position((int) starts.getLong(row)),
                origin.baseOffset,
                origin.baseTimestamp,
                RecordBatch.NO_SEQUENCE,
                origin.timestampType == TimestampType.LOG_APPEND_TIME ? origin.maxTimestamp : null);
        var headers = new RecordHeaders();
        for (Header header : record.headers()) {
            headers.add(header.key(), header.value()); // Kafka's lazy header would retain the whole block.
        }
        return new ConsumerRecord<>(
                partition.topic(),
                partition.partition(),
                record.offset(),
                record.timestamp(),
                origin.timestampType,
                record.keySize(),
                record.valueSize(),
                (byte[]) keys.get(row),
                (byte[]) values.get(row),
                headers,
                origin.leaderEpoch == RecordBatch.NO_PARTITION_LEADER_EPOCH
                        ? Optional.empty()
                        : Optional.of(origin.leaderEpoch));
    }
}
