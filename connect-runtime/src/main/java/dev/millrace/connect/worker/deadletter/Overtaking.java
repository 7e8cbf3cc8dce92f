package dev.millrace.connect.worker.deadletter;

import static java.util.Objects.requireNonNull;

import dev.millrace.connect.worker.client.BoundedReader;
import dev.millrace.connect.worker.client.RecordClients;
import dev.millrace.connect.worker.storage.Futures;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the newest record of a key last when a source writes it during a replay, just before the replayed one. That record is
 * written once more. Aborting the replay would not do, since most consumers also read aborted records.
 */
final class Overtaking {

    private final Function<ConsumerRecord<byte[], byte[]>, @Nullable UUID> keys;
    private final Map<TopicPartition, Long> positions = new HashMap<>();

    /** The replay's last write of each key. */
    private final Map<UUID, Write> sent = new HashMap<>();

    private record Write(Future<RecordMetadata> place, long letterMs) {}

    Overtaking(Function<ConsumerRecord<byte[], byte[]>, @Nullable UUID> keys) {
        this.keys = keys;
    }

    /** Notes the offsets up to which the topics have no newer records. */
    void watchFrom(Map<TopicPartition, Long> offsets) {
        positions.putAll(offsets);
    }

    void onSent(UUID key, Future<RecordMetadata> place, long letterMs) {
        sent.put(key, new Write(place, letterMs));
    }

    /** Repeats overtaken records until no write of the replay follows a newer record. */
    void repair(Producer<byte[], byte[]> producer, Map<String, Object> consumerSettings) {
        if (sent.isEmpty()) {
            return;
        }
        // The replay's transaction is open.
        try (var reader =
                new BoundedReader(() -> RecordClients.reader(consumerSettings, IsolationLevel.READ_UNCOMMITTED))) {
            Map<UUID, ConsumerRecord<byte[], byte[]>> overtaken = new HashMap<>();
            do {
                overtaken.forEach((key, record) -> onSent(
                        key,
                        producer.send(copy(record)),
                        requireNonNull(sent.get(key)).letterMs()));
                overtaken.clear();
                producer.flush();
                reader.follow(positions, record -> note(record, overtaken));
            } while (!overtaken.isEmpty());
        }
    }

    private void note(ConsumerRecord<byte[], byte[]> record, Map<UUID, ConsumerRecord<byte[], byte[]>> overtaken) {
        UUID key = keys.apply(record);
        Write write = sent.get(key);
        if (key == null || write == null || record.timestamp() < write.letterMs()) {
            return;
        }
        RecordMetadata own = Futures.get(write.place(), "write to topic " + record.topic());
        if (record.partition() == own.partition() && record.offset() < own.offset()) {
            overtaken.put(key, record);
        } else if (record.partition() == own.partition() && record.offset() > own.offset()) {
            overtaken.remove(key);
        }
    }

    private static ProducerRecord<byte[], byte[]> copy(ConsumerRecord<byte[], byte[]> record) {
        return new ProducerRecord<>(
                record.topic(),
                record.partition(),
                record.timestamp() < 0 ? null : record.timestamp(),
                record.key(),
                record.value(),
                record.headers());
    }
}
