package dev.millrace.connect.worker.deployment;

import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.RequestRefusedException;
import dev.millrace.connect.worker.WorkerConfig;
import dev.millrace.connect.worker.client.RecordClients;
import dev.millrace.connect.worker.client.TopicScan;
import dev.millrace.connect.worker.storage.Futures;
import dev.millrace.connect.worker.storage.StorageLog;
import dev.millrace.connect.worker.storage.StorageTopics;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the compacted topic with the deployment history. The topic is created on demand and read for each
 * request, so an idle worker spends nothing on it.
 */
final class HistoryTopic {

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
        try (Consumer<byte[], byte[]> consumer = RecordClients.reader(settings)) {
            Map<String, byte[]> values = new HashMap<>();
            List<TopicPartition> partitions = consumer.partitionsFor(name, StorageLog.TIMEOUT).stream()
                    .map(partition -> new TopicPartition(name, partition.partition()))
                    .toList();
            TopicScan.read(consumer, partitions, record -> {
                values.compute(new String(record.key(), StandardCharsets.UTF_8), (key, old) -> record.value());
                return true;
            });
            return values;
        } catch (TimeoutException e) {
            throw new RequestRefusedException(503, "Topic " + name + " can't be read in time: check the brokers");
        }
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

    /** Writes a value, or removes it, and waits for the acknowledgement. */
    void write(String key, byte @Nullable [] value) {
        ensure();
        Futures.get(
                worker.worker().storage().log().append(name, key.getBytes(StandardCharsets.UTF_8), value),
                "write to topic " + name);
    }
}
