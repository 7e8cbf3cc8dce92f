package dev.millrace.connect.worker;

import dev.millrace.connect.worker.storage.Futures;
import dev.millrace.connect.worker.storage.StorageLog;
import dev.millrace.connect.worker.storage.StorageTopics;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the compacted topic with the deployment history. The topic is created on demand and read for each
 * request, so an idle worker spends nothing on it.
 */
final class HistoryTopic {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final int FETCH_WAIT_MS = 10;

    private final ConnectWorker worker;
    private final String name;
    private boolean ensured;

    HistoryTopic(ConnectWorker worker) {
        this.worker = worker;
        this.name = worker.settings().configTopic().name() + "-history";
    }

    /** Returns the newest value of each key. */
    Map<String, byte[]> read() {
        Map<String, Object> settings = worker.settings().storageClientSettings(ConsumerConfig.configNames());
        try (Consumer<byte[], byte[]> consumer = reader(settings)) {
            Map<String, byte[]> values = new HashMap<>();
            List<TopicPartition> partitions = consumer.partitionsFor(name, StorageLog.TIMEOUT).stream()
                    .map(partition -> new TopicPartition(name, partition.partition()))
                    .toList();
            consumer.assign(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions, StorageLog.TIMEOUT);
            long deadlineNs = System.nanoTime() + StorageLog.TIMEOUT.toNanos();
            while (ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
                if (System.nanoTime() - deadlineNs > 0) {
                    throw new RequestRefusedException(
                            503, "Topic " + name + " can't be read in time: check the brokers");
                }
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
                    values.compute(new String(record.key(), StandardCharsets.UTF_8), (key, old) -> record.value());
                }
            }
            return values;
        }
    }

    /** Creates a consumer that joins no group, creates no topic, and closes without waiting for a long fetch. */
    static Consumer<byte[], byte[]> reader(Map<String, Object> connection) {
        Map<String, Object> settings = new HashMap<>(connection);
        settings.keySet().removeIf(key -> key.startsWith("group.") || key.equals(ConsumerConfig.CLIENT_ID_CONFIG));
        settings.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        settings.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
        settings.put(ConsumerConfig.ENABLE_METRICS_PUSH_CONFIG, false);
        settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        settings.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, FETCH_WAIT_MS);
        return new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    void ensure() {
        if (!ensured) {
            WorkerConfig.StorageTopic configs = worker.settings().configTopic();
            new StorageTopics(worker.worker().admin())
                    .ensure(List.of(
                            new StorageTopics.Wanted(name, 1, configs.replicationFactor(), configs.settings())));
            ensured = true;
        }
    }

    /** Writes a value, or removes it, and waits for the acknowledgement. */
    void write(String key, byte @Nullable [] value) {
        ensure();
        Futures.get(
                worker.worker().storage().log().append(name, key.getBytes(StandardCharsets.UTF_8), value),
                "write to topic " + name);
    }
}
