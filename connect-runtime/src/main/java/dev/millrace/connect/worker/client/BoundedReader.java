package dev.millrace.connect.worker.client;

import dev.millrace.connect.arrival.Backlog;
import dev.millrace.connect.mirror.PartitionReader;
import dev.millrace.connect.worker.storage.StorageLog;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Reads partitions up to the ends that they have when a read begins. For a reader of committed records, a partition ends before its first open
 * transaction. A read from a deleted offset begins at the first record that is left. The consumer has no group, and is created at the first
 * need. One thread.
 */
public final class BoundedReader implements PartitionReader, Backlog.Probe, AutoCloseable {
    /** A read fails after so many polls in a row without progress. */
    static final int EMPTY_POLLS_MAX = 300;

    private static final Duration POLL = Duration.ofMillis(100);

    private final Supplier<Consumer<byte[], byte[]>> newConsumer;
    private @Nullable Consumer<byte[], byte[]> consumer;

    public BoundedReader(Supplier<Consumer<byte[], byte[]>> newConsumer) {
        this.newConsumer = newConsumer;
    }

    /** Returns a reader with the brokers, the login and the isolation level of another consumer. */
    public static BoundedReader of(Map<String, Object> settings) {
        return new BoundedReader(() -> RecordClients.reader(settings));
    }

    public static BoundedReader committed(Map<String, Object> settings) {
        return new BoundedReader(() -> RecordClients.reader(settings, IsolationLevel.READ_COMMITTED));
    }

    /** Returns the partitions of a topic, or none if it is missing. */
    public List<TopicPartition> partitions(String topic) {
        return consumer().partitionsFor(topic, StorageLog.TIMEOUT).stream()
                .map(partition -> new TopicPartition(topic, partition.partition()))
                .toList();
    }

    public List<TopicPartition> partitions(Predicate<String> topics, Duration timeout) {
        return consumer().listTopics(timeout).entrySet().stream()
                .filter(topic -> topics.test(topic.getKey()))
                .flatMap(topic -> topic.getValue().stream())
                .map(partition -> new TopicPartition(partition.topic(), partition.partition()))
                .toList();
    }

    public Map<TopicPartition, Long> starts(Collection<TopicPartition> partitions) {
        return consumer().beginningOffsets(partitions);
    }

    public Map<TopicPartition, Long> ends(Collection<TopicPartition> partitions) {
        consumer().assign(partitions); // It logs a warning for the end of any other partition.
        return consumer().endOffsets(partitions);
    }

    /** Returns the offset of each partition's first record with this timestamp or a later one, or else its end. */
    public Map<TopicPartition, Long> offsetsAt(Collection<TopicPartition> partitions, long timeMs) {
        Map<TopicPartition, Long> offsets = new HashMap<>(ends(partitions));
        var times = partitions.stream().collect(Collectors.toMap(each -> each, each -> Math.max(0, timeMs)));
        consumer().offsetsForTimes(times).forEach((partition, found) -> {
            if (found != null) {
                offsets.merge(partition, found.offset(), Math::min);
            }
        });
        return offsets;
    }

    public boolean hasLostRecords(String topic) {
        return starts(partitions(topic)).values().stream().anyMatch(start -> start > 0);
    }

    /** Returns the newest value of each key of a compacted topic, without the removed keys. */
    public Map<String, byte[]> newestValues(List<TopicPartition> partitions) {
        Map<String, byte[]> values = new HashMap<>();
        follow(
                partitions,
                new HashMap<>(),
                record ->
                        values.compute(new String(record.key(), StandardCharsets.UTF_8), (key, old) -> record.value()));
        return values;
    }

    /** Passes on all records of a topic. */
    public void forEach(String topic, java.util.function.Consumer<ConsumerRecord<byte[], byte[]>> records) {
        follow(partitions(topic), new HashMap<>(), records);
    }

    /** Follows all partitions of the topics that have a position. A deleted topic is left out. */
    public void follow(
            Map<TopicPartition, Long> positions, java.util.function.Consumer<ConsumerRecord<byte[], byte[]>> records) {
        Stream<String> topics =
                positions.keySet().stream().map(TopicPartition::topic).distinct();
        follow(topics.flatMap(topic -> partitions(topic).stream()).toList(), positions, records);
    }

    /** Passes on the records from the positions on, and then moves these to the ends, so that a further call gets only new records. */
    public void follow(
            List<TopicPartition> partitions,
            Map<TopicPartition, Long> positions,
            java.util.function.Consumer<ConsumerRecord<byte[], byte[]>> records) {
        positions.putAll(read(partitions, positions, record -> {
            records.accept(record);
            return true;
        }));
    }

    public void read(String topic, Predicate<ConsumerRecord<byte[], byte[]>> wantsMore) {
        read(partitions(topic), Map.of(), wantsMore);
    }

    public void read(TopicPartition partition, long from, Predicate<ConsumerRecord<byte[], byte[]>> wantsMore) {
        read(List.of(partition), Map.of(partition, from), wantsMore);
    }

    /**
     * Passes records to {@code wantsMore} until it returns false. Records written meanwhile are left out.
     *
     * @param from the first offsets; a partition without one is read from its beginning
     * @return the ends of the partitions
     */
    public Map<TopicPartition, Long> read(
            List<TopicPartition> partitions,
            Map<TopicPartition, Long> from,
            Predicate<ConsumerRecord<byte[], byte[]>> wantsMore) {
        seek(partitions, from);
        Map<TopicPartition, Long> ends = consumer().endOffsets(partitions);
        readUpTo(ends, wantsMore);
        return ends;
    }

    @Override
    public boolean isEmptyBetween(Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends) {
        seek(starts.keySet(), starts);
        boolean hasOpenTransaction = consumer().endOffsets(ends.keySet()).entrySet().stream()
                .anyMatch(stable -> stable.getValue() < ends.getOrDefault(stable.getKey(), 0L));
        return !hasOpenTransaction && readUpTo(ends, _ -> false);
    }

    /** Returns false if {@code wantsMore} has ended the read. */
    private boolean readUpTo(Map<TopicPartition, Long> ends, Predicate<ConsumerRecord<byte[], byte[]>> wantsMore) {
        int emptyPolls = 0;
        while (!hasReached(ends)) {
            ConsumerRecords<byte[], byte[]> records = consumer().poll(POLL);
            emptyPolls = records.nextOffsets().isEmpty() ? emptyPolls + 1 : 0;
            if (emptyPolls > EMPTY_POLLS_MAX) {
                throw new TimeoutException("No records arrive from " + ends.keySet() + ": check the brokers");
            }
            for (TopicPartition partition : records.partitions()) {
                long end = ends.getOrDefault(partition, 0L);
                for (ConsumerRecord<byte[], byte[]> record : records.records(partition)) {
                    if (record.offset() < end && !wantsMore.test(record)) {
                        return false;
                    }
                }
            }
        }
        return true;
    }

    /** Polls once, so the caller decides how long it waits for the brokers. */
    @Override
    public long read(
            TopicPartition partition,
            long offset,
            long end,
            java.util.function.Consumer<ConsumerRecord<byte[], byte[]>> records) {
        // A seek would discard the records that the consumer has fetched ahead.
        if (!consumer().assignment().equals(Set.of(partition)) || consumer().position(partition) != offset) {
            seek(List.of(partition), Map.of(partition, offset));
        }
        consumer().poll(POLL).records(partition).stream()
                .filter(record -> record.offset() < end)
                .forEach(records);
        return Math.min(consumer().position(partition), end);
    }

    /** Returns the first records from these offsets on that arrive in time. */
    public ConsumerRecords<byte[], byte[]> poll(Map<TopicPartition, Long> from, Duration timeout) {
        seek(from.keySet(), from);
        return consumer().poll(timeout);
    }

    /** Returns whether the last poll has reached these offsets. It also passes transaction markers and aborted records. */
    private boolean hasReached(Map<TopicPartition, Long> ends) {
        return ends.entrySet().stream().allMatch(end -> consumer().position(end.getKey()) >= end.getValue());
    }

    private void seek(Collection<TopicPartition> partitions, Map<TopicPartition, Long> from) {
        consumer().assign(partitions);
        for (TopicPartition partition : partitions) {
            Long offset = from.get(partition);
            if (offset == null) {
                consumer().seekToBeginning(List.of(partition));
            } else {
                consumer().seek(partition, offset);
            }
        }
    }

    private Consumer<byte[], byte[]> consumer() {
        if (consumer == null) {
            consumer = newConsumer.get();
        }
        return consumer;
    }

    /** The consumer has nothing to commit, and would wait for the end of its last fetch. */
    @Override
    public void close() {
        if (consumer != null) {
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
    }
}
