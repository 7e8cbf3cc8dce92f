package dev.millrace.streams.process;

import dev.millrace.streams.plan.LocalRoute;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Passes the records of {@linkplain LocalRoute local routes} straight to the task that would read them, while one thread runs all tasks. The
 * writer's offsets and the reader's results are in one commit then, so the topic need not keep the record in between. One thread only.
 *
 * <pre>
 *   CLOSED ── the thread has all tasks ──▶ DRAINING ── the topic is processed to its end ──▶ OPEN
 *      ▲                                                                                      │
 *      └───────────────────────────────── a task comes or goes ───────────────────────────────┘
 * </pre>
 *
 * <p>The writers wait while a route drains, so no record overtakes one in the topic.
 */
public final class LocalExchange {

    private final List<LocalRoute> routes;

    /** The routes that drain or are open, by topic. */
    private final Map<String, Lane> lanes = new HashMap<>();

    private record Input(StreamTask task, TopicPartition partition) {}

    private static final class Lane {
        final LocalRoute route;
        final List<StreamTask> writers;

        /** By partition. */
        final List<Input> readers;

        final List<Input> tableInputs;
        boolean open;
        int nextPartition;

        Lane(LocalRoute route, List<StreamTask> tasks) {
            this.route = route;
            this.writers = tasks.stream()
                    .filter(task -> route.writers().contains(task.id().subTopology()))
                    .toList();
            this.readers = inputs(tasks, route.topic()::equals);
            this.tableInputs = inputs(tasks, route.tableInputs()::contains);
        }
    }

    public LocalExchange(List<LocalRoute> routes) {
        this.routes = routes;
    }

    public List<LocalRoute> routes() {
        return routes;
    }

    /** Sends all records through their topics again. */
    public void close() {
        lanes.clear();
    }

    /**
     * Has the writers wait until their routes are open.
     *
     * @param tasks all tasks of the application, in the order of their ids. They may still be restoring
     */
    public void drain(List<StreamTask> tasks) {
        for (LocalRoute route : routes) {
            lanes.put(route.topic(), new Lane(route, tasks));
        }
    }

    private static List<Input> inputs(List<StreamTask> tasks, Predicate<String> isWanted) {
        var inputs = new ArrayList<Input>();
        for (StreamTask task : tasks) {
            for (TopicPartition partition : task.partitions()) {
                if (isWanted.test(partition.topic())) {
                    inputs.add(new Input(task, partition));
                }
            }
        }
        return inputs;
    }

    /**
     * Opens the routes that have drained.
     *
     * @param isFetched whether a partition's task runs, and has received all that was written before the call of {@link #drain}
     */
    public void open(Predicate<TopicPartition> isFetched) {
        for (Lane lane : lanes.values()) {
            if (!lane.open) {
                lane.open = lane.readers.stream()
                        .allMatch(reader -> isFetched.test(reader.partition)
                                && reader.task.buffered(reader.partition) == 0
                                && !reader.task.graph().isBackfilling());
            }
        }
    }

    /** Returns whether a task has to wait: for a route to open, for a reader that takes no records, or for the rows of tables, which go before its records. */
    public boolean holds(StreamTask task, InputLag lag) {
        for (Lane lane : lanes.values()) {
            if (lane.route.writers().contains(task.id().subTopology())
                    && (!lane.open || hasFullReader(lane) || awaitsRows(lane, lag))) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasFullReader(Lane lane) {
        for (Input reader : lane.readers) {
            if (reader.task.graph().isFull()) {
                return true;
            }
        }
        return false;
    }

    private boolean awaitsRows(Lane lane, InputLag lag) {
        for (String table : lane.route.tables()) {
            Lane rows = lanes.get(table);
            if (lag.tablesLoading() || rows == null || !rows.open) {
                return true;
            }
        }
        for (Input input : lane.tableInputs) {
            if (input.task.buffered(input.partition) > 0 || lag.hasMore(input.partition)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether records are still to come that bypass the partition: its writers have input left. */
    public boolean hasMore(TopicPartition partition, InputLag lag) {
        Lane lane = lanes.get(partition.topic());
        return lane != null && lane.writers.stream().anyMatch(writer -> !writer.isCaughtUp(lag));
    }

    /** Ends the step that the readers have made within the steps of their writers. */
    public void afterSteps(long nowMs) {
        for (Lane lane : lanes.values()) {
            if (lane.open) {
                for (Input reader : lane.readers) {
                    reader.task.graph().afterStep(nowMs);
                }
            }
        }
    }

    /** Returns the given collector with the open routes. */
    public RecordCollector before(RecordCollector topics) {
        return routes.isEmpty() ? topics : new Collector(topics);
    }

    private final class Collector implements RecordCollector {

        private final RecordCollector topics;

        Collector(RecordCollector topics) {
            this.topics = topics;
        }

        @Override
        public boolean passLocally(
                String topic,
                byte @Nullable [] key,
                byte @Nullable [] value,
                long timestampMs,
                @Nullable Headers headers,
                ConsumerRecord<byte[], byte[]> input) {
            Lane lane = lanes.get(topic);
            if (lane == null || !lane.open) {
                return false;
            }
            int hash = key == null ? lane.nextPartition++ : Utils.murmur2(key);
            Input reader = lane.readers.get(Utils.toPositive(hash) % lane.readers.size());
            reader.task.processNow(
                    reader.partition, new LocalRecord(reader.partition, key, value, timestampMs, headers, input));
            return true;
        }

        @Override
        public void send(
                String topic,
                int partition,
                byte @Nullable [] key,
                byte @Nullable [] value,
                long timestampMs,
                @Nullable Headers headers) {
            topics.send(topic, partition, key, value, timestampMs, headers);
        }

        @Override
        public void send(ProducerRecord<byte[], byte[]> record, Consumer<Exception> onRefusal) {
            topics.send(record, onRefusal);
        }

        @Override
        public boolean isAtLeastOnce() {
            return topics.isAtLeastOnce();
        }

        @Override
        public int partitionCount(String topic) {
            return topics.partitionCount(topic);
        }
    }
}
