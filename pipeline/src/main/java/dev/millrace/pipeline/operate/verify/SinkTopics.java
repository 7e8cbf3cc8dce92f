package dev.millrace.pipeline.operate.verify;

import dev.millrace.connect.arrival.Backlog;
import dev.millrace.connect.worker.client.BoundedReader;
import dev.millrace.connect.worker.storage.StorageLog;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** Reads the topics of a sink without its group. */
final class SinkTopics implements AutoCloseable {

    private final BoundedReader reader;
    private final Predicate<String> isRead;

    /** The offsets from which records count as new. */
    private final Map<TopicPartition, Long> marks = new HashMap<>();

    SinkTopics(BoundedReader reader, Predicate<String> isRead) {
        this.reader = reader;
        this.isRead = isRead;
    }

    /** Reads a topic from its beginning, while more is wanted. Returns whether it still has its first records. */
    boolean read(String topic, Predicate<ConsumerRecord<byte[], byte[]>> wantsMore) {
        reader.read(topic, wantsMore);
        return !reader.hasLostRecords(topic);
    }

    /** Lets the records after the present ends count as new. */
    void mark() {
        marks.putAll(reader.ends(partitions()));
    }

    /** Lets the records from these offsets on count as new, and all records of a partition without one. */
    void markAt(Map<TopicPartition, Long> offsets) {
        partitions().forEach(partition -> marks.put(partition, offsets.getOrDefault(partition, 0L)));
    }

    boolean isNew(ConsumerRecord<?, ?> record) {
        return !marks.isEmpty() && !isBefore(marks, record);
    }

    static boolean isBefore(Map<TopicPartition, Long> offsets, ConsumerRecord<?, ?> record) {
        return record.offset() < offsets.getOrDefault(new TopicPartition(record.topic(), record.partition()), 0L);
    }

    /** @param next the offsets to continue from, which are moved; empty to read all new records */
    void readNew(Map<TopicPartition, Long> next, Consumer<ConsumerRecord<byte[], byte[]>> records) {
        marks.forEach(next::putIfAbsent);
        reader.follow(partitions(), next, records);
    }

    /** Returns whether the sink has committed all records before the {@link #mark}. */
    boolean isWritten(Backlog ofSink) {
        return ofSink.isEmptyBefore(marks, reader);
    }

    private List<TopicPartition> partitions() {
        return reader.partitions(isRead, StorageLog.TIMEOUT);
    }

    @Override
    public void close() {
        reader.close();
    }
}
