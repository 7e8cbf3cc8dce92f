package dev.millrace.streams.runtime;

import dev.millrace.rows.position.Position;
import dev.millrace.streams.errors.StreamsException;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.process.Counters;
import dev.millrace.streams.process.InputLag;
import dev.millrace.streams.process.RecordCollector;
import dev.millrace.streams.process.StreamTask;
import dev.millrace.streams.process.TaskGraph;
import dev.millrace.streams.process.TaskSetup;
import dev.millrace.streams.runtime.input.HostedInput;
import dev.millrace.streams.runtime.input.InputLimits;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.WakeupException;
import org.jspecify.annotations.Nullable;

/** Keeps the global stores of an instance up to date: one task that reads all partitions of their topics, up to the position of the present step if they have one. */
public final class GlobalThread implements AutoCloseable {

    private static final TaskId GLOBAL = new TaskId(-1, -1);

    private static final long PARTITION_CHECK_INTERVAL_MS = 5_000;

    /** The longest poll while records wait for their step. */
    private static final long HOLDING_POLL_MS = 5;

    private final Engine engine;
    private final GlobalState state;
    private final Consumer<byte[], byte[]> consumer;
    private final Thread thread;
    private final CountDownLatch loaded = new CountDownLatch(1);

    public GlobalThread(Engine engine, GlobalState state) {
        this.engine = engine;
        this.state = state;
        this.consumer = state.newConsumer();
        this.thread = new Thread(this::run, engine.settings.applicationId() + "-global");
    }

    /** Returns when the stores hold the topics as of this call, or when the application closes. */
    public void start(BooleanSupplier closing, java.util.function.Consumer<Throwable> onFailure)
            throws InterruptedException {
        thread.setUncaughtExceptionHandler((failed, cause) -> onFailure.accept(cause));
        thread.start();
        boolean ready = false;
        while (!ready && !closing.getAsBoolean()) {
            ready = loaded.await(engine.settings.pollMs(), TimeUnit.MILLISECONDS);
        }
    }

    private void run() {
        try (consumer;
                state) {
            for (String topic : state.topics()) {
                if (consumer.partitionsFor(topic).isEmpty()) {
                    throw state.missing(topic);
                }
            }
            consumer.assign(partitions());
            Map<TopicPartition, Long> ends = new HashMap<>(state.resume(consumer));
            InputLimits first = firstLimits();
            ends.replaceAll((partition, end) -> Math.min(end, first.of(partition)));
            try (TaskGraph graph = state.open(setup())) {
                graph.start();
                follow(graph, new GlobalLoading(consumer, ends, state), first);
            }
        } catch (WakeupException | InterruptedException closed) {
            loaded.countDown();
        }
    }

    /** The first step goes to the newest position, or to a later one. */
    private InputLimits firstLimits() {
        HostedInput host = engine.hostedInput;
        if (host == null) {
            return InputLimits.NONE;
        }
        var inputs = new HashSet<>(state.topics());
        inputs.addAll(engine.topics.externalInputs());
        host.positions().sync();
        Position newest = host.positions().nextStep(inputs, null);
        return new InputLimits(engine::hasPositions, newest == null ? Map.of() : newest.ends(), Map.of());
    }

    private void follow(TaskGraph graph, GlobalLoading loading, InputLimits first) {
        var task = new StreamTask(setup(), graph);
        long checkedAtMs = engine.clock.nowMs();
        while (true) {
            boolean holds = task.partitions().stream().anyMatch(task::holdsRecords);
            var polled = consumer.poll(Duration.ofMillis(holds ? HOLDING_POLL_MS : engine.settings.pollMs()));
            InputLimits limits = Objects.requireNonNullElse(engine.inputLimits, first);
            for (TopicPartition partition : task.partitions()) {
                task.limit(partition, limits.of(partition));
                task.add(partition, polled.records(partition));
            }
            task.step(engine.frontEnd.wallClockMs(), Integer.MAX_VALUE, InputLag.NONE);
            task.flush();
            consumer.resume(consumer.paused());
            for (TopicPartition partition : task.partitions()) {
                publishPosition(partition, task.firstWaitingOffset(partition));
                if (task.unprocessed(partition) > engine.settings.bufferedRecordsPerPartition()) {
                    consumer.pause(List.of(partition));
                }
            }
            state.onApplied(engine.globalOffsets);
            if (loading.advance(polled)) {
                loaded.countDown();
            }
            if (engine.clock.nowMs() - checkedAtMs >= PARTITION_CHECK_INTERVAL_MS) {
                checkedAtMs = engine.clock.nowMs();
                task = assignNewPartitions() ? new StreamTask(setup(), graph) : task;
            }
        }
    }

    private void publishPosition(TopicPartition partition, long firstHeld) {
        try {
            engine.globalOffsets.put(
                    partition, firstHeld >= 0 ? firstHeld : consumer.position(partition, Duration.ZERO));
        } catch (TimeoutException unknown) {
            // The consumer is looking up the start of the partition. The previous offset stays true.
        }
    }

    /** Returns whether a topic has grown. The consumer answers from its metadata. */
    private boolean assignNewPartitions() {
        var all = new HashSet<>(consumer.assignment());
        try {
            if (!all.addAll(partitions())) {
                return false;
            }
        } catch (TimeoutException unknown) {
            return false; // The next check asks again.
        }
        consumer.assign(all);
        engine.globalOffsets.forEach(consumer::seek); // The next task lacks the held records.
        return true;
    }

    private List<TopicPartition> partitions() {
        return state.topics().stream()
                .flatMap(topic -> consumer.partitionsFor(topic).stream())
                .map(found -> new TopicPartition(found.topic(), found.partition()))
                .toList();
    }

    private TaskSetup setup() {
        var offsets = new HashMap<TopicPartition, @Nullable OffsetAndMetadata>();
        consumer.assignment().forEach(partition -> offsets.put(partition, null));
        RecordCollector nowhere = (topic, partition, key, value, timestampMs, headers) -> {
            throw new StreamsException("A global store can't write to topic " + topic
                    + ": handle its failed records without a dead letter queue.");
        };
        return new TaskSetup(GLOBAL, offsets, nowhere, new Counters());
    }

    @Override
    public void close() {
        consumer.wakeup();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
