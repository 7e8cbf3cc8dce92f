package dev.millrace.connect.worker.client;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** Reads topics from some offsets to their ends, and at each further call the records that have come since. One thread only. */
public final class TopicTail implements AutoCloseable {

    private final Consumer<byte[], byte[]> consumer;
    private final Map<TopicPartition, Long> positions = new HashMap<>();

    /** Creates a reader with the settings of another consumer. */
    public TopicTail(Map<String, Object> settings) {
        this.consumer = RecordClients.reader(settings);
    }

    public void add(Map<TopicPartition, Long> offsets) {
        positions.putAll(offsets);
    }

    /**
     * Adds a topic, to be read from the first record that has this timestamp or a later one.
     *
     * @return whether earlier records are deleted in a partition where that is the first record, or the end
     */
    public boolean add(String topic, long timestampMin) {
        List<TopicPartition> partitions = TopicScan.partitions(consumer, topic);
        consumer.assign(partitions);
        Map<TopicPartition, Long> firsts = new HashMap<>(consumer.endOffsets(partitions));
        consumer.offsetsForTimes(partitions.stream()
                        .collect(Collectors.toMap(partition -> partition, partition -> Math.max(0, timestampMin))))
                .forEach((partition, found) -> {
                    if (found != null) {
                        firsts.merge(partition, found.offset(), Math::min);
                    }
                });
        positions.putAll(firsts);
        return consumer.beginningOffsets(partitions).entrySet().stream()
                .anyMatch(start -> start.getValue() > 0 && start.getValue() >= firsts.getOrDefault(start.getKey(), 0L));
    }

    /** Returns the offsets at which the next read begins. */
    public Map<TopicPartition, Long> positions() {
        return Map.copyOf(positions);
    }

    /** Passes on the unread records. A deleted topic is left out. */
    public void read(java.util.function.Consumer<ConsumerRecord<byte[], byte[]>> reader) {
        List<TopicPartition> partitions = positions.keySet().stream()
                .map(TopicPartition::topic)
                .distinct()
                .flatMap(topic -> TopicScan.partitions(consumer, topic).stream())
                .toList();
        consumer.assign(partitions);
        partitions.forEach(partition -> consumer.seek(partition, positions.getOrDefault(partition, 0L)));
        positions.putAll(TopicScan.read(consumer, partitions, record -> {
            reader.accept(record);
            return true;
        }));
    }

    @Override
    public void close() {
        consumer.close();
    }
}
