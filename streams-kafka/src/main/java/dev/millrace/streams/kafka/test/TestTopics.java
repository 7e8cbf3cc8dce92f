package dev.millrace.streams.kafka.test;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.kafka.plan.KafkaTopics;
import dev.millrace.streams.memory.TopicLog;
import dev.millrace.streams.process.RecordCollector;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;

/** The topics of a driver in memory, with one open transaction. */
final class TestTopics implements RecordCollector {

    /** Of the user's topics. Null if all records go to partition 0, whichever they name. */
    private final @Nullable Integer partitions;

    private final Map<String, Integer> internalPartitions = new HashMap<>();
    final TopicLog log = new TopicLog();
    private final Map<String, Queue<ConsumerRecord<byte[], byte[]>>> unread = new HashMap<>();
    private final Set<String> produced = new TreeSet<>();
    private final Queue<ProducerRecord<byte[], byte[]>> transaction = new ArrayDeque<>();
    private final Map<String, Integer> recordsWithoutKey = new HashMap<>();

    TestTopics(KafkaTopics layout, @Nullable Integer partitions) {
        this.partitions = partitions;
        if (partitions != null) {
            var inputs = new HashMap<String, Integer>();
            layout.externalInputs().forEach(topic -> inputs.put(topic, partitions));
            layout.inputPatterns().forEach(pattern -> inputs.put(pattern.pattern(), partitions));
            layout.internalTopics(inputs).forEach(topic -> internalPartitions.put(topic.name(), topic.partitions()));
        }
    }

    @Override
    public int partitionCount(String topic) {
        return partitions == null ? 1 : internalPartitions.getOrDefault(topic, partitions);
    }

    @Override
    public void send(
            String topic,
            int partition,
            byte @Nullable [] key,
            byte @Nullable [] value,
            long timestampMs,
            @Nullable Headers headers) {
        transaction.add(
                new ProducerRecord<>(topic, choosePartition(topic, partition, key), timestampMs, key, value, headers));
    }

    int choosePartition(String topic, int wanted, byte @Nullable [] key) {
        int count = partitionCount(topic);
        if (wanted == BY_KEY || partitions == null) {
            return key == null
                    ? recordsWithoutKey.merge(topic, 1, Integer::sum) % count
                    : log.partitionFor(topic, key, count);
        }
        if (wanted < 0 || wanted >= count) {
            throw new IllegalArgumentException(
                    "Topic " + topic + " has no partition " + wanted + ": choose one from 0 to " + (count - 1) + ".");
        }
        return wanted;
    }

    /** Appends the records of the transaction to their topics and returns them. */
    List<ConsumerRecord<byte[], byte[]>> commit() {
        var committed = new ArrayList<ConsumerRecord<byte[], byte[]>>();
        while (!transaction.isEmpty()) {
            ConsumerRecord<byte[], byte[]> record = append(transaction.remove());
            produced.add(record.topic());
            unread(record.topic()).add(copy(record));
            committed.add(record);
        }
        return committed;
    }

    void abort() {
        transaction.clear();
    }

    ConsumerRecord<byte[], byte[]> append(ProducerRecord<byte[], byte[]> record) {
        var partition = new TopicPartition(record.topic(), record.partition());
        return log.append(partition, record.key(), record.value(), record.timestamp(), record.headers());
    }

    /** Returns the output that the test has not read yet. */
    Queue<ConsumerRecord<byte[], byte[]>> unread(String topic) {
        return unread.computeIfAbsent(requireNonNull(topic, "topic"), absent -> new ArrayDeque<>());
    }

    Set<String> produced() {
        return Collections.unmodifiableSet(produced);
    }

    /** Returns a record that its reader may change without changing the log. */
    static ConsumerRecord<byte[], byte[]> copy(ConsumerRecord<byte[], byte[]> record) {
        return new ConsumerRecord<>(
                record.topic(),
                record.partition(),
                record.offset(),
                record.timestamp(),
                record.timestampType(),
                record.serializedKeySize(),
                record.serializedValueSize(),
                record.key() == null ? null : record.key().clone(),
                record.value() == null ? null : record.value().clone(),
                new RecordHeaders(record.headers()),
                Optional.empty());
    }
}
