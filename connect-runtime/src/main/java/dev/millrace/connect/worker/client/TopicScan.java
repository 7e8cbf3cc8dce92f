package dev.millrace.connect.worker.client;

import dev.millrace.connect.worker.storage.StorageLog;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/** Reads partitions from their beginning to their current end. */
public final class TopicScan {

    private static final Duration POLL = Duration.ofMillis(100);
    private static final int EMPTY_POLLS_MAX = 300;

    private TopicScan() {}

    /** Returns the partitions of a topic, or none if it is missing. */
    public static List<TopicPartition> partitions(Consumer<byte[], byte[]> consumer, String topic) {
        return consumer.partitionsFor(topic, StorageLog.TIMEOUT).stream()
                .map(partition -> new TopicPartition(topic, partition.partition()))
                .toList();
    }

    /** Returns the newest value of each key of a compacted topic, without the removed keys. */
    public static Map<String, byte[]> newestValues(Consumer<byte[], byte[]> consumer, List<TopicPartition> partitions) {
        Map<String, byte[]> values = new HashMap<>();
        read(consumer, partitions, record -> {
            values.compute(new String(record.key(), StandardCharsets.UTF_8), (key, old) -> record.value());
            return true;
        });
        return values;
    }

    /**
     * Passes records to {@code wantsMore} until it returns false. Records written meanwhile are left out.
     *
     * @return the ends of the partitions at the start
     */
    public static Map<TopicPartition, Long> read(
            Consumer<byte[], byte[]> consumer,
            List<TopicPartition> partitions,
            Predicate<ConsumerRecord<byte[], byte[]>> wantsMore) {
        consumer.assign(partitions);
        Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
        int emptyPolls = 0;
        while (ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
            ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
            emptyPolls = records.nextOffsets().isEmpty() ? emptyPolls + 1 : 0;
            if (emptyPolls > EMPTY_POLLS_MAX) {
                throw new TimeoutException("No records arrive from " + partitions + ": check the brokers");
            }
            for (TopicPartition partition : records.partitions()) {
                long end = ends.getOrDefault(partition, 0L);
                for (ConsumerRecord<byte[], byte[]> record : records.records(partition)) {
                    if (record.offset() < end && !wantsMore.test(record)) {
                        return ends;
                    }
                }
            }
        }
        return ends;
    }
}
