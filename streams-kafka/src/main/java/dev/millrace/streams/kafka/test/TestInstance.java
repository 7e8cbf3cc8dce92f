package dev.millrace.streams.kafka.test;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.errors.RecordFailedException;
import dev.millrace.streams.kafka.node.NodeFailures;
import dev.millrace.streams.kafka.node.NodeGraph;
import dev.millrace.streams.kafka.plan.KafkaTopology;
import dev.millrace.streams.memory.MemoryInput;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.process.Counters;
import dev.millrace.streams.process.InputLag;
import dev.millrace.streams.process.StreamTask;
import dev.millrace.streams.process.TaskSetup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.streams.processor.internals.ProcessorTopology;
import org.jspecify.annotations.Nullable;

/** Stands in for a stream thread: opens, restores, feeds and commits the tasks of a driver. */
final class TestInstance {

    private static final TaskId WHOLE = new TaskId(0, 0);
    private static final TaskId GLOBAL = new TaskId(-1, -1);

    final TestEnvironment environment;
    final TestTopics topics;
    boolean autoCommit = true;

    private final KafkaTopology topology;
    private final boolean partitioned;
    private final InputLag lag;
    private final Map<TopicPartition, MemoryInput> inputs = new LinkedHashMap<>();
    private final Map<TaskId, StreamTask> tasks = new TreeMap<>();

    private final Queue<MemoryInput> ready = MemoryInput.newQueue();

    private @Nullable StreamTask global;
    private boolean closed;

    private record Idling(long idleMsMax) implements InputLag {
        @Override
        public boolean hasMore(TopicPartition partition) {
            return false;
        }
    }

    /** Opens the tasks; without a number of partitions, one for the whole topology. */
    TestInstance(TestEnvironment environment, @Nullable Integer partitions) {
        this.environment = environment;
        this.topology = environment.nodes.topology();
        this.partitioned = partitions != null;
        this.topics = new TestTopics(topology.topics(), partitions);
        this.lag = new Idling(topology.builder().topologyConfigs().maxTaskIdleMs);
        topology.topics().subTopologiesBySource().forEach((topic, subTopology) -> {
            for (int number = 0; number < topics.partitionCount(topic); number++) {
                var partition = new TopicPartition(topic, number);
                TaskId task = partitioned ? new TaskId(subTopology, number) : WHOLE;
                // All topics that match a pattern share one input, so it has its own list.
                inputs.put(partition, new MemoryInput(task, partition, new ArrayList<>()));
            }
        });
        try {
            run(this::openGlobal);
            restart();
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    void pipe(
            String topic,
            int partition,
            byte @Nullable [] key,
            byte @Nullable [] value,
            long timestampMs,
            Headers headers) {
        if (inputOf(topic, 0) == null && !isGlobal(topic)) {
            throw new IllegalArgumentException("The topology does not read topic " + topic + ": correct the name.");
        }
        run(() -> {
            deliver(topics.append(new ProducerRecord<>(
                    topic, topics.choosePartition(topic, partition, key), timestampMs, key, value, headers)));
            processReady();
        });
    }

    void advanceWallClock(Duration advance) {
        run(() -> {
            environment.time.sleep(advance.toMillis());
            tasks.values().forEach(this::process);
            processReady();
        });
    }

    void commitAll() {
        run(() -> {
            commit();
            while (!ready.isEmpty()) {
                processReady();
                commit();
            }
        });
    }

    /** Replaces the tasks with new ones at the last commit. Global stores have no uncommitted state, so they stay. */
    void restart() {
        run(() -> {
            closeTasks();
            topics.abort();
            ready.clear();
            var offsets = new TreeMap<TaskId, Map<TopicPartition, @Nullable OffsetAndMetadata>>();
            for (MemoryInput input : inputs.values()) {
                input.rewind(input.committed());
                offsets.computeIfAbsent(input.task, task -> new HashMap<>()).put(input.partition, input.committed());
                if (input.lag() > 0) {
                    ready.add(input);
                }
            }
            offsets.forEach((id, committed) -> open(new TaskSetup(id, committed, topics, new Counters())));
            processReady();
        });
    }

    /** Returns the graphs of one partition or of all, then that of the global stores. */
    List<NodeGraph> graphs(@Nullable Integer partition) {
        return Stream.concat(
                        tasks.values().stream()
                                .filter(task -> partition == null
                                        || partition == task.id().partition()),
                        Stream.ofNullable(global))
                .map(task -> (NodeGraph) task.graph())
                .toList();
    }

    void close() {
        closed = true;
        closeTasks();
        if (global != null) {
            global.graph().close();
            global = null;
        }
        environment.close();
    }

    private void closeTasks() {
        tasks.values().forEach(task -> task.graph().close());
        tasks.clear();
    }

    private void open(TaskSetup setup) {
        ProcessorTopology nodes = partitioned ? topology.build(setup.id().subTopology()) : topology.buildWhole();
        NodeGraph graph = NodeGraph.open(environment.nodes, nodes, setup);
        tasks.put(setup.id(), new StreamTask(setup, graph));
        graph.changelogs().forEach((topic, store) -> {
            var changelog = new TopicPartition(topic, setup.id().partition());
            List<ConsumerRecord<byte[], byte[]>> log = topics.log.of(changelog);
            MemoryInput input = inputs.get(changelog);
            int end = input == null ? log.size() : input.records.size() - input.lag();
            store.onRestoreStart(0, end);
            List<ConsumerRecord<byte[], byte[]>> records = log.subList(0, end).stream()
                    .filter(record -> record.key() != null)
                    .map(TestTopics::copy)
                    .toList();
            if (!records.isEmpty()) {
                store.restore(records);
            }
            store.onRestoreEnd();
        });
        graph.start();
    }

    private void openGlobal() {
        ProcessorTopology nodes = topology.builder().buildGlobalStateTopology();
        if (nodes != null) {
            var offsets = new HashMap<TopicPartition, @Nullable OffsetAndMetadata>();
            nodes.sourceTopics().forEach(topic -> offsets.put(new TopicPartition(topic, 0), null));
            var setup = new TaskSetup(GLOBAL, offsets, topics, new Counters());
            global = new StreamTask(setup, NodeGraph.openGlobal(environment.nodes, nodes, setup));
            global.graph().start();
        }
    }

    private void deliver(ConsumerRecord<byte[], byte[]> record) {
        MemoryInput input = inputOf(record.topic(), record.partition());
        if (input != null) {
            input.records.add(record);
            if (input.lag() == 1) {
                ready.add(input);
            }
        }
        if (global != null && isGlobal(record.topic())) {
            global.add(new TopicPartition(record.topic(), 0), List.of(TestTopics.copy(record)));
            global.step(environment.time.milliseconds(), 1, InputLag.NONE);
            global.flush();
        }
    }

    private @Nullable MemoryInput inputOf(String topic, int partition) {
        return inputs.get(new TopicPartition(topology.topics().sourceName(topic), partition));
    }

    private boolean isGlobal(String topic) {
        return global != null && global.partitions().contains(new TopicPartition(topic, 0));
    }

    private void processReady() {
        while (!ready.isEmpty()) {
            MemoryInput input = ready.remove();
            StreamTask task = requireNonNull(tasks.get(input.task));
            task.add(input.partition, List.of(TestTopics.copy(input.take(1).get(0))));
            if (input.lag() > 0) {
                ready.add(input);
            }
            process(task);
        }
    }

    private void process(StreamTask task) {
        int processed;
        do {
            processed = task.step(environment.time.milliseconds(), 1, lag);
            if (autoCommit || task.graph().commitRequested()) {
                commit();
            }
        } while (processed > 0 && task.partitions().stream().anyMatch(partition -> task.buffered(partition) > 0));
    }

    private void commit() {
        tasks.values().forEach(StreamTask::flush);
        inputs.values().forEach(input -> input.commit(requireNonNull(tasks.get(input.task))));
        topics.commit().forEach(this::deliver);
    }

    private void run(Runnable work) {
        if (closed) {
            throw new IllegalStateException("The driver is closed: create a new one.");
        }
        try {
            work.run();
        } catch (RecordFailedException e) {
            throw NodeFailures.toUser(e);
        }
    }
}
