package dev.millrace.connect.worker.deployment;

import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.RequestRefusedException;
import dev.millrace.connect.worker.WorkerConfig;
import dev.millrace.connect.worker.client.RecordClients;
import dev.millrace.connect.worker.client.TopicScan;
import dev.millrace.connect.worker.storage.StorageTopics;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the compacted topic with the deployment history during one request. The topic is created on demand, so an idle worker
 * spends nothing on it.
 */
final class HistoryTopic implements AutoCloseable {

    private final ConnectWorker worker;
    private final String name;
    private final Map<String, byte[]> values = new HashMap<>();
    private final Map<TopicPartition, Long> nextOffsets = new HashMap<>();
    private @Nullable Consumer<byte[], byte[]> consumer;
    private boolean ensured;

    HistoryTopic(ConnectWorker worker) {
        this.worker = worker;
        this.name = worker.settings().historyTopic();
    }

    /** Returns the newest committed value of each key. A further call reads only the new records. */
    Map<String, byte[]> read() {
        Consumer<byte[], byte[]> reader = consumer();
        try {
            List<TopicPartition> partitions = partitions(reader);
            reader.assign(partitions);
            // A scan may fetch records that it leaves out.
            reader.seekToBeginning(partitions);
            nextOffsets.forEach(reader::seek);
            TopicScan.read(reader, partitions, record -> {
                values.compute(new String(record.key(), StandardCharsets.UTF_8), (key, old) -> record.value());
                nextOffsets.put(new TopicPartition(name, record.partition()), record.offset() + 1);
                return true;
            });
            return values;
        } catch (TimeoutException e) {
            throw new RequestRefusedException(503, "Topic " + name + " can't be read in time: check the brokers");
        }
    }

    /** The broker that answers may not know yet of a topic that was just created. */
    private List<TopicPartition> partitions(Consumer<byte[], byte[]> reader) {
        List<TopicPartition> found = TopicScan.partitions(reader, name);
        return found.isEmpty() && ensured ? List.of(new TopicPartition(name, 0)) : found;
    }

    private Consumer<byte[], byte[]> consumer() {
        if (consumer == null) {
            Map<String, Object> settings = worker.settings().storageClientSettings(ConsumerConfig.configNames());
            settings.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, IsolationLevel.READ_COMMITTED.toString());
            consumer = RecordClients.reader(settings);
        }
        return consumer;
    }

    void ensure() {
        if (!ensured) {
            WorkerConfig.StorageTopic configs = worker.settings().configTopic();
            new StorageTopics(worker.worker().storageAdmin())
                    .ensure(List.of(
                            new StorageTopics.Wanted(name, 1, configs.replicationFactor(), configs.settings())));
            ensured = true;
        }
    }

    /** Returns the record that stores a value, or removes it. */
    ProducerRecord<byte[], byte[]> record(String key, byte @Nullable [] value) {
        return new ProducerRecord<>(name, key.getBytes(StandardCharsets.UTF_8), value);
    }

    @Override
    public void close() {
        if (consumer != null) {
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
    }
}
