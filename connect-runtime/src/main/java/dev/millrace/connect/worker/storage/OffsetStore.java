package dev.millrace.connect.worker.storage;

import dev.millrace.connect.task.source.OffsetRecords;
import dev.millrace.connect.task.source.OffsetRecords.Partition;
import dev.millrace.connect.task.source.OffsetWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.jspecify.annotations.Nullable;

/**
 * The source offsets in the offset topic. Partitions are compared by content, not by the bytes of their keys, and written
 * under the existing key: a map in another order is the same partition. Thread-safe.
 */
public final class OffsetStore implements StorageLog.Reader {

    private final String topic;
    private final Duration writeTimeout;
    private final OffsetRecords records = new OffsetRecords();
    private final Map<Partition, Stored> offsets = new ConcurrentHashMap<>();

    private record Stored(byte[] key, Map<String, @Nullable Object> offset) {}

    public OffsetStore(String topic, Duration writeTimeout) {
        this.topic = topic;
        this.writeTimeout = writeTimeout;
    }

    public String topic() {
        return topic;
    }

    @Override
    public void read(ConsumerRecord<byte[], byte[]> record) {
        records.readKey(record.key()).ifPresent(partition -> {
            Map<String, @Nullable Object> offset = records.readValue(record.value());
            if (offset == null) {
                offsets.remove(partition);
            } else {
                offsets.put(partition, new Stored(record.key(), offset));
            }
        });
    }

    /** Returns the key of a partition, the existing one if there is one. */
    public byte[] key(String connector, @Nullable Map<String, ?> partition) {
        byte[] fresh = records.key(connector, partition);
        Stored stored = partition == null ? null : offsets.get(records.normalise(connector, partition));
        return stored == null ? fresh : stored.key();
    }

    public byte @Nullable [] value(String connector, @Nullable Map<String, ?> offset) {
        return records.value(connector, offset);
    }

    /** Returns a source partition or offset as connectors read it: numbers are Long or Double. */
    public @Nullable Map<String, @Nullable Object> asRead(String connector, @Nullable Map<String, ?> map) {
        return records.readValue(records.value(connector, map));
    }

    /** Returns a writer of a connector's offsets outside of transactions. */
    public OffsetWriter writer(StorageLog log, String connector) {
        return changes -> write(log, connector, changes);
    }

    private void write(
            StorageLog log, String connector, Map<@Nullable Map<String, ?>, @Nullable Map<String, ?>> changes) {
        List<Future<?>> writes = new ArrayList<>();
        changes.forEach((partition, offset) ->
                writes.add(log.append(topic, key(connector, partition), value(connector, offset))));
        try {
            writes.forEach(write -> Futures.get(write, "write offsets to topic " + topic, writeTimeout));
        } catch (RetriableException e) {
            // A task would send its last record again, although only the offset is missing.
            throw new ConnectException(e.getMessage(), e.getCause());
        }
    }

    /** Returns all current offsets of a connector, by partition. */
    public Map<Map<String, @Nullable Object>, Map<String, @Nullable Object>> of(String connector) {
        Map<Map<String, @Nullable Object>, Map<String, @Nullable Object>> found = new LinkedHashMap<>();
        offsets.forEach((partition, stored) -> {
            if (partition.connector().equals(connector)) {
                found.put(partition.partition(), stored.offset());
            }
        });
        return found;
    }

    /** Returns the reader for a connector and its tasks. Each lookup sees all earlier writes. */
    public OffsetStorageReader reader(StorageLog log, String connector) {
        return new OffsetStorageReader() {
            @Override
            public <T> @Nullable Map<String, Object> offset(Map<String, T> partition) {
                return offsets(List.of(partition)).get(partition);
            }

            @Override
            public <T> Map<Map<String, T>, Map<String, Object>> offsets(Collection<Map<String, T>> partitions) {
                log.awaitReadToEnd(topic);
                Map<Map<String, T>, Map<String, Object>> found = new HashMap<>();
                for (Map<String, T> partition : partitions) {
                    found.put(partition, lookUp(connector, partition));
                }
                return found;
            }
        };
    }

    @SuppressWarnings("NullAway") // By the API's contract a missing offset is null, also in the map.
    private Map<String, Object> lookUp(String connector, Map<String, ?> partition) {
        Stored stored = offsets.get(records.normalise(connector, partition));
        return stored == null ? null : new HashMap<>(stored.offset());
    }
}
