package dev.millrace.rows.producer;

import static org.apache.kafka.common.utils.ByteUtils.sizeOfVarint;
import static org.apache.kafka.common.utils.ByteUtils.sizeOfVarlong;

import dev.millrace.rows.binary.BinaryOutput;
import dev.millrace.rows.contract.batch.ColumnVector;
import dev.millrace.rows.contract.batch.VectorType;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;

/** The keys and values of many records for one topic, with one timestamp and the same headers. */
public final class RecordBlock {
    /** A producer that takes blocks within a transaction. */
    public interface Sender {
        /** @param callback gets the results of some records, among them the last of each partition; the commit fails if any record is refused */
        void send(RecordBlock block, Callback callback);
    }

    private final String topic;
    private final @Nullable Integer partition;
    private final @Nullable Long timestamp;
    private final @Nullable ColumnVector keys;
    private final ColumnVector values;
    private final int size;
    private final Headers headers = new RecordHeaders();
    private byte[] encodedHeaders = {0};
    private int smallest;
    private int largest;

    public RecordBlock(
            String topic,
            @Nullable Integer partition,
            @Nullable Long timestamp,
            @Nullable ColumnVector keys,
            ColumnVector values,
            int size) {
        this.topic = topic;
        this.partition = partition;
        this.timestamp = timestamp;
        this.keys = keys;
        this.values = values;
        this.size = size;
        for (int row = 1; row < size; row++) {
            smallest = bytes(row) < bytes(smallest) ? row : smallest;
            largest = bytes(row) > bytes(largest) ? row : largest;
        }
    }

    /** Returns whether two records can be in one block. */
    public static boolean areAlike(ProducerRecord<byte[], byte[]> one, ProducerRecord<byte[], byte[]> other) {
        return one.value() != null
                && other.value() != null
                && (one.key() == null) == (other.key() == null)
                && one.topic().equals(other.topic())
                && Objects.equals(one.partition(), other.partition())
                && Objects.equals(one.timestamp(), other.timestamp())
                && one.headers().equals(other.headers());
    }

    /** Copies records that {@linkplain #areAlike are alike}. */
    public static RecordBlock of(List<ProducerRecord<byte[], byte[]>> records) {
        var keys = new ColumnVector(VectorType.BYTES, 0, records.size());
        var values = new ColumnVector(VectorType.BYTES, 0, records.size());
        for (int row = 0; row < records.size(); row++) {
            keys.set(row, records.get(row).key());
            values.set(row, records.get(row).value());
        }
        ProducerRecord<byte[], byte[]> first = records.get(0);
        var block = new RecordBlock(
                first.topic(),
                first.partition(),
                first.timestamp(),
                first.key() == null ? null : keys,
                values,
                records.size());
        first.headers().forEach(block::addHeader);
        return block;
    }

    /** Adds a header to all records. */
    public void addHeader(Header added) {
        Header[] all = headers.add(added).toArray();
        var out = new BinaryOutput();
        out.writeLong(all.length);
        for (Header header : all) {
            out.writeBytes(header.key().getBytes(StandardCharsets.UTF_8));
            if (header.value() == null) {
                out.writeLong(-1);
            } else {
                out.writeBytes(header.value());
            }
        }
        encodedHeaders = out.toBytes();
    }

    /** Returns the size of one record's headers in a batch. */
    public int headerBytes() {
        return encodedHeaders.length;
    }

    public ColumnVector values() {
        return values;
    }

    public String topic() {
        return topic;
    }

    public @Nullable Integer partition() {
        return partition;
    }

    public int size() {
        return size;
    }

    /** Returns the row of the smallest record. */
    public int smallest() {
        return smallest;
    }

    /** Returns the row of the largest record. */
    public int largest() {
        return largest;
    }

    public @Nullable ColumnVector keys() {
        return keys;
    }

    /** Returns the size of all keys and values. */
    public long bytes() {
        return (keys == null ? 0L : keys.usedBytes()) + values.usedBytes();
    }

    public int bytes(int row) {
        return (keys == null ? 0 : keys.length(row)) + values.length(row);
    }

    public ProducerRecord<byte[], byte[]> record(int row, @Nullable Integer chosenPartition) {
        return new ProducerRecord<>(
                topic,
                chosenPartition,
                timestamp,
                keys == null ? null : keys.copyOfBytes(row),
                values.copyOfBytes(row),
                headers);
    }

    /** Writes a record as it stands in a batch of Kafka, whose varints are those of Avro. */
    void write(int row, long timestampDelta, int offsetDelta, BinaryOutput out) {
        int keyLength = keys == null ? -1 : keys.length(row);
        int valueLength = values.length(row);
        out.writeLong(1L
                + encodedHeaders.length
                + sizeOfVarlong(timestampDelta)
                + sizeOfVarint(offsetDelta)
                + sizeOfVarint(keyLength)
                + sizeOfVarint(valueLength)
                + bytes(row));
        out.writeByte(0); // The attributes.
        out.writeLong(timestampDelta);
        out.writeLong(offsetDelta);
        out.writeLong(keyLength);
        if (keys != null) {
            out.writeFixed(keys.bytes(), keys.start(row), keyLength);
        }
        out.writeLong(valueLength);
        out.writeFixed(values.bytes(), values.start(row), valueLength);
        out.writeFixed(encodedHeaders);
    }
}
