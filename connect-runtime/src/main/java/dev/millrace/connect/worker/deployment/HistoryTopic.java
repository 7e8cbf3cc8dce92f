package dev.millrace.connect.worker.deployment;

import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.client.BoundedReader;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.connect.worker.storage.StorageTopics;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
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
    private final BoundedReader reader;
    private boolean ensured;

    HistoryTopic(ConnectWorker worker) {
        this.worker = worker;
        this.name = worker.settings().historyTopic();
        this.reader = worker.worker().clients().storageReader();
    }

    /** Returns the newest committed value of each key. A further call reads only the new records. */
    Map<String, byte[]> read() {
        try {
            reader.follow(
                    partitions(),
                    nextOffsets,
                    record -> values.compute(
                            new String(record.key(), StandardCharsets.UTF_8), (key, old) -> record.value()));
            return values;
        } catch (TimeoutException e) {
            throw new RequestRefusedException(503, "Topic " + name + " can't be read in time: check the brokers");
        }
    }

    /** The broker that answers may not know yet of a topic that was just created. */
    private List<TopicPartition> partitions() {
        List<TopicPartition> found = reader.partitions(name);
        return found.isEmpty() && ensured ? List.of(new TopicPartition(name, 0)) : found;
    }

    void ensure() {
        if (!ensured) {
            new StorageTopics(worker.worker().storageAdmin())
                    .ensure(worker.settings().configTopic().as(name, 1));
            ensured = true;
        }
    }

    /** Returns the record that stores a value, or removes it. */
    ProducerRecord<byte[], byte[]> record(String key, byte @Nullable [] value) {
        return new ProducerRecord<>(name, key.getBytes(StandardCharsets.UTF_8), value);
    }

    @Override
    public void close() {
        reader.close();
    }
}
