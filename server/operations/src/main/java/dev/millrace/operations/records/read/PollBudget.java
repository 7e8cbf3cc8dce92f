package dev.millrace.operations.records.read;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ObjLongConsumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;

/**
 * Copies the keys and values of one poll until they reach a size, and postpones the further records. Kafka's own limits count
 * compressed bytes, and a fetch of 100 kB can hold gigabytes. One thread.
 */
final class PollBudget implements Deserializer<byte[]> {

    private static final int POLL_BYTES_MAX = 16 << 20;
    private static final int CUT_BYTES = 4 << 10;

    /** Stands for the key and the value of a postponed record. It is compared by identity. */
    private static final byte[] POSTPONED = new byte[0];

    private final int partBytesMax;
    private long spentBytes;
    private boolean postpones;

    /** The key and the value of a record come with the same object. */
    private @Nullable Headers ofRecord;

    PollBudget(int partBytesMax) {
        this.partBytesMax = partBytesMax;
    }

    void renew() {
        spentBytes = 0;
        postpones = false;
        ofRecord = null;
    }

    @Override
    public byte[] deserialize(String topic, byte[] data) {
        throw new AssertionError("The consumer passes headers and a buffer");
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public byte[] deserialize(String topic, Headers headers, ByteBuffer data) {
        if (headers != ofRecord) {
            ofRecord = headers;
            postpones = spentBytes >= POLL_BYTES_MAX;
            spentBytes += Step.bytes(headers);
        }
        if (postpones) {
            for (Header header : headers.toArray()) {
                headers.remove(header.key());
            }
            return POSTPONED;
        }
        byte[] bytes = new byte[data.remaining() > partBytesMax ? CUT_BYTES : data.remaining()];
        data.get(data.position(), bytes);
        spentBytes += bytes.length;
        return bytes;
    }

    /** Returns a poll's records before the postponed ones, and seeks each partition back to its first postponed record. */
    @SuppressWarnings("ReferenceEquality")
    ConsumerRecords<byte[], byte[]> admitted(
            ConsumerRecords<byte[], byte[]> polled, ObjLongConsumer<TopicPartition> seek) {
        if (!postpones) {
            return polled;
        }
        Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> admitted = new HashMap<>();
        Map<TopicPartition, OffsetAndMetadata> next = new HashMap<>(polled.nextOffsets());
        for (TopicPartition partition : polled.partitions()) {
            List<ConsumerRecord<byte[], byte[]>> all = polled.records(partition);
            List<ConsumerRecord<byte[], byte[]>> first = all.stream()
                    .takeWhile(record -> record.key() != POSTPONED && record.value() != POSTPONED)
                    .toList();
            admitted.put(partition, first);
            if (first.size() < all.size()) {
                long offset = all.get(first.size()).offset();
                seek.accept(partition, offset);
                next.put(partition, new OffsetAndMetadata(offset));
            }
        }
        return new ConsumerRecords<>(admitted, next);
    }
}
