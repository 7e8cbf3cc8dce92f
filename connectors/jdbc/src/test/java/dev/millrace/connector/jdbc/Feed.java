package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.jdbc.sink.Sink;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.header.Headers;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Topics, and a worker that delivers them to sink tasks under a clock of its own. Like Kafka's worker, it delivers a failed
 * batch again even when the task has asked for another offset.
 */
final class Feed implements AutoCloseable {

    private static final int ROUNDS_MAX = 2_000;
    private static final int RETRIES_MAX = 20;

    final Worker worker;
    long waitingBytesMax = Long.MAX_VALUE;
    private final Map<TopicPartition, List<SinkRecord>> logs = new LinkedHashMap<>();
    private final Map<TopicPartition, JdbcSinkTask> owners = new HashMap<>();
    private final Map<TopicPartition, Long> positions = new HashMap<>();
    private final Map<TopicPartition, Long> committed = new HashMap<>();
    private final List<JdbcSinkTask> tasks = new ArrayList<>();
    private final Queue<TopicPartition> unopened = new ArrayDeque<>();
    private long nowMs;

    Feed(Worker worker) {
        this.worker = worker;
    }

    /**
     * Adds a record whose key is its first field.
     *
     * @param topic with its partition after a colon, unless that is 0
     * @param fields name and value of each: text, a number or null
     */
    Feed add(String topic, Object... fields) {
        return append(topic, fields[1], struct(fields));
    }

    Feed addWithKey(String topic, Object key, Object... fields) {
        return append(topic, key, struct(fields));
    }

    static Struct struct(Object... fields) {
        SchemaBuilder schema = SchemaBuilder.struct();
        for (int i = 0; i < fields.length; i += 2) {
            schema.field((String) fields[i], schemaOf(fields[i + 1]));
        }
        Struct value = new Struct(schema.build());
        for (int i = 0; i < fields.length; i += 2) {
            value.put((String) fields[i], fields[i + 1]);
        }
        return value;
    }

    Feed delete(String topic, Object key) {
        return append(topic, key, null);
    }

    Feed append(String topic, Object key, Struct value) {
        return append(topic, key, value, new ConnectHeaders());
    }

    Feed append(String topic, Object key, Struct value, Headers headers) {
        TopicPartition partition = partition(topic);
        List<SinkRecord> log = logs.computeIfAbsent(partition, absent -> new ArrayList<>());
        log.add(new SinkRecord(
                partition.topic(),
                partition.partition(),
                schemaOf(key),
                key,
                value == null ? null : value.schema(),
                value,
                log.size(),
                1_000L + log.size(),
                TimestampType.CREATE_TIME,
                headers));
        return this;
    }

    private static Schema schemaOf(Object value) {
        if (value instanceof Struct struct) {
            return struct.schema();
        }
        if (value instanceof java.util.Date) {
            return Timestamp.SCHEMA;
        }
        return value instanceof String ? Schema.OPTIONAL_STRING_SCHEMA : Schema.OPTIONAL_INT32_SCHEMA;
    }

    private static TopicPartition partition(String topic) {
        String[] parts = topic.split(":", 2);
        return new TopicPartition(parts[0], parts.length == 1 ? 0 : Integer.parseInt(parts[1]));
    }

    /** Stops the tasks and empties the topics, which get another id. */
    Feed recreateTopics() {
        close();
        logs.clear();
        owners.clear();
        committed.clear();
        worker.topicId = "after " + worker.topicId;
        return this;
    }

    /** Tells the tasks that the input has ended. */
    Feed flush() {
        tasks.forEach(task -> task.flush(Map.of()));
        return this;
    }

    /** Starts tasks at the committed offsets, with the partitions in turn. Running tasks end without a commit. */
    Feed start(int count, Map<String, String> settings) {
        startUnopened(count, settings);
        while (!unopened.isEmpty()) {
            openNext();
        }
        return this;
    }

    /** Starts tasks that get their partitions from {@link #openNext}. */
    Feed startUnopened(int count, Map<String, String> settings) {
        close();
        for (int i = 0; i < count; i++) {
            JdbcSinkTask task = new JdbcSinkTask(new Sink.Host(() -> nowMs, waitingBytesMax));
            task.initialize(worker);
            task.start(settings);
            tasks.add(task);
        }
        int next = 0;
        for (TopicPartition partition : logs.keySet()) {
            JdbcSinkTask task = tasks.get(next++ % count);
            owners.put(partition, task);
            positions.put(partition, committed.getOrDefault(partition, 0L));
            unopened.add(partition);
        }
        return this;
    }

    Feed openNext() {
        TopicPartition partition = unopened.remove();
        owners.get(partition).open(List.of(partition));
        seek();
        return this;
    }

    /** Delivers the next records of a topic. */
    Feed poll(String topic, int max) {
        return poll(partition(topic), max);
    }

    private Feed poll(TopicPartition partition, int max) {
        List<SinkRecord> log = logs.get(partition);
        int from = positions.get(partition).intValue();
        from = from > log.size() ? 0 : from; // A consumer resets an offset beyond the end.
        int to = Math.min(log.size(), from + max);
        positions.put(partition, (long) to);
        put(owners.get(partition), List.copyOf(log.subList(from, to)));
        return this;
    }

    /** Lets time pass without records. */
    Feed idle(long ms) {
        nowMs += ms;
        tasks.forEach(task -> put(task, List.of()));
        return this;
    }

    /** Delivers all topics in turn until all of their offsets are committed. */
    Feed drain() {
        return runUntil(() -> logs.keySet().stream()
                .allMatch(partition -> committed.getOrDefault(partition, 0L)
                                == logs.get(partition).size()
                        && positions.get(partition) == logs.get(partition).size()));
    }

    Feed runUntil(BooleanSupplier done) {
        for (int round = 0; !done.getAsBoolean(); round++) {
            assertThat(round).as("rounds, at the offsets %s", committed).isLessThan(ROUNDS_MAX);
            nowMs += 1_000;
            logs.keySet().forEach(partition -> poll(partition, 100));
        }
        return this;
    }

    long committed(String topic) {
        return committed.getOrDefault(partition(topic), 0L);
    }

    private void put(JdbcSinkTask task, List<SinkRecord> records) {
        for (int retries = 0; ; retries++) {
            try {
                task.put(records);
                break;
            } catch (RetriableException e) {
                assertThat(retries).as("retries after %s", e).isLessThan(RETRIES_MAX);
            }
        }
        Map<TopicPartition, OffsetAndMetadata> delivered = new HashMap<>();
        owners.forEach((partition, owner) -> {
            if (owner.equals(task)) {
                delivered.put(partition, new OffsetAndMetadata(positions.get(partition)));
            }
        });
        task.preCommit(delivered).forEach((partition, offset) -> committed.put(partition, offset.offset()));
        seek();
    }

    private void seek() {
        positions.putAll(worker.rewinds);
        worker.rewinds.clear();
    }

    @Override
    public void close() {
        tasks.forEach(JdbcSinkTask::stop);
        tasks.clear();
    }
}
