package dev.millrace.rows.consumer;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.binary.BinaryInput;
import dev.millrace.rows.contract.batch.ColumnVector;
import dev.millrace.rows.contract.batch.RowBatch;
import dev.millrace.rows.contract.batch.VectorType;
import java.nio.charset.StandardCharsets;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.RandomAccess;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;

/** Fetched records of one partition, as ranges of their uncompressed bytes. Each call of {@link #get} creates a record. One thread at a time. */
public final class FetchedBlock extends AbstractList<ConsumerRecord<byte[], byte[]>> implements RandomAccess {

    /** The header fields of the batch that a record comes from. */
    record Origin(
            long baseOffset,
            long baseTimestamp,
            long maxTimestamp,
            TimestampType timestampType,
            Optional<Integer> leaderEpoch) {}

    private static final List<VectorType> COLUMNS =
            List.of(VectorType.INT64, VectorType.INT64, VectorType.BYTES, VectorType.BYTES, VectorType.BYTES);

    private final TopicPartition partition;
    private final List<Origin> origins;
    private final RowBatch rows;
    private final ColumnVector offsets;
    private final ColumnVector timestamps;
    private final ColumnVector keys;
    private final ColumnVector values;

    /** Null in a record without any. */
    private final ColumnVector headers;

    /** The headers that were parsed last, and their row. Most records repeat those of the record before. */
    private List<Header> parsed = List.of();

    private int parsedRow = -1;

    FetchedBlock(TopicPartition partition, int capacity) {
        this(
                partition,
                new ArrayList<>(capacity),
                new RowBatch(
                        COLUMNS.stream()
                                .map(type -> new ColumnVector(type, 0, capacity))
                                .toArray(ColumnVector[]::new),
                        capacity));
    }

    private FetchedBlock(TopicPartition partition, List<Origin> origins, RowBatch rows) {
        this.partition = partition;
        this.origins = origins;
        this.rows = rows;
        offsets = rows.column(0);
        timestamps = rows.column(1);
        keys = rows.column(2);
        values = rows.column(3);
        headers = rows.column(4);
    }

    /** Adds the record in a range of bytes, which begins behind its length, unless its offset is too low. */
    void add(Origin origin, byte[] bytes, int start, int end, long offsetMin) throws ValueException {
        BinaryInput in = BinaryInput.ofRange(bytes, start, end);
        in.readByte(); // The attributes.
        long timestamp = origin.baseTimestamp + in.readLong();
        long offset = origin.baseOffset + in.readInt();
        if (offset < offsetMin) {
            return;
        }
        int row = rows.nextRow();
        readRange(in, keys, row);
        readRange(in, values, row);
        if (in.remaining() == 1 && bytes[end - 1] == 0) {
            headers.setNull(row);
        } else {
            headers.setRange(row, end - in.remaining(), in.remaining());
        }
        offsets.setLong(row, offset);
        timestamps.setLong(
                row, origin.timestampType == TimestampType.LOG_APPEND_TIME ? origin.maxTimestamp : timestamp);
        origins.add(origin);
        rows.keepRow();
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
        headers.share(bytes);
    }

    public TopicPartition partition() {
        return partition;
    }

    public long offset(int row) {
        return offsets.getLong(row);
    }

    public long timestamp(int row) {
        return timestamps.getLong(row);
    }

    public ColumnVector keys() {
        return keys;
    }

    public ColumnVector values() {
        return values;
    }

    /** Returns the end of the run that begins at a row. The records of a run have equal headers, and lack their key or their value alike. */
    public int runEnd(int first) {
        int end = first + 1;
        while (end < size()
                && keys.isNull(end) == keys.isNull(first)
                && values.isNull(end) == values.isNull(first)
                && headers.isEqual(end, headers, first)) {
            end++;
        }
        return end;
    }

    @Override
    public int size() {
        return rows.size();
    }

    @Override
    public FetchedBlock subList(int from, int to) {
        return new FetchedBlock(partition, origins.subList(from, to), rows.slice(from, to));
    }

    @Override
    public ConsumerRecord<byte[], byte[]> get(int row) {
        Origin origin = origins.get(row);
        byte[] key = keys.isNull(row) ? null : keys.copyOfBytes(row);
        byte[] value = values.isNull(row) ? null : values.copyOfBytes(row);
        return new ConsumerRecord<>(
                partition.topic(),
                partition.partition(),
                offset(row),
                timestamp(row),
                origin.timestampType,
                key == null ? ConsumerRecord.NULL_SIZE : key.length,
                value == null ? ConsumerRecord.NULL_SIZE : value.length,
                key,
                value,
                headers(row),
                origin.leaderEpoch);
    }

    /** Returns a copy of a record's headers. */
    public Headers headers(int row) {
        var copy = new RecordHeaders();
        if (!headers.isNull(row)) {
            if (parsedRow < 0 || !headers.isEqual(row, headers, parsedRow)) {
                parsed = parseHeaders(row);
                parsedRow = row;
            }
            for (Header header : parsed) {
                copy.add(
                        header.key(),
                        header.value() == null ? null : header.value().clone());
            }
        }
        return copy;
    }

    private List<Header> parseHeaders(int row) {
        var in = new BinaryInput(headers.copyOfBytes(row), 0);
        List<Header> all = new ArrayList<>();
        try {
            for (int left = in.readLength(); left > 0; left--) {
                String name = new String(in.readBytes(), StandardCharsets.UTF_8);
                int length = in.readInt();
                all.add(new RecordHeader(name, length < 0 ? null : in.readFixed(length)));
            }
            in.requireEnd();
            return all;
        } catch (ValueException e) {
            throw new KafkaException("The headers of " + partition + " at offset " + offset(row) + " are damaged", e);
        }
    }
}
