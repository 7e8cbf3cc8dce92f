package dev.millrace.streams.kafka;

import dev.millrace.streams.config.Settings;
import dev.millrace.streams.kafka.node.NodeEnvironment;
import dev.millrace.streams.kafka.node.NodeGraph;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.process.Counters;
import dev.millrace.streams.process.InputLag;
import dev.millrace.streams.process.StreamTask;
import dev.millrace.streams.process.TaskSetup;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.streams.errors.MissingSourceTopicException;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.processor.StateRestoreListener;
import org.apache.kafka.streams.processor.internals.ProcessorTopology;
import org.jspecify.annotations.Nullable;

/** Keeps the global stores of an instance up to date: one task that reads all partitions of their topics from the beginning. */
final class GlobalThread {

    private static final TaskId GLOBAL = new TaskId(-1, -1);

    private final NodeEnvironment environment;
    private final Settings settings;
    private final StateRestoreListener listener;
    private final Consumer<byte[], byte[]> consumer;
    private final Thread thread;
    private final CountDownLatch loaded = new CountDownLatch(1);

    GlobalThread(
            NodeEnvironment environment,
            Settings settings,
            StateRestoreListener listener,
            Consumer<byte[], byte[]> consumer) {
        this.environment = environment;
        this.settings = settings;
        this.listener = listener;
        this.consumer = consumer;
        this.thread = new Thread(this::run, settings.applicationId() + "-global");
    }

    /** Returns when the stores hold the topics as of this call, or when the application closes. */
    void start(BooleanSupplier closing, java.util.function.Consumer<Throwable> onFailure) throws InterruptedException {
        thread.setUncaughtExceptionHandler((failed, cause) -> onFailure.accept(cause));
        thread.start();
        boolean ready = false;
        while (!ready && !closing.getAsBoolean()) {
            ready = loaded.await(settings.pollMs(), TimeUnit.MILLISECONDS);
        }
    }

    private void run() {
        try (consumer) {
            ProcessorTopology nodes = environment.topology().builder().buildGlobalStateTopology();
            var setup = new TaskSetup(
                    GLOBAL,
                    partitions(nodes),
                    (topic, partition, key, value, timestampMs, headers) -> {
                        throw new StreamsException("A global store can't write to topic " + topic
                                + ": handle its failed records without a dead letter queue.");
                    },
                    new Counters());
            try (NodeGraph graph = NodeGraph.openGlobal(environment, nodes, setup)) {
                graph.start();
                follow(new StreamTask(setup, graph), nodes.storeToChangelogTopic());
            }
        } catch (WakeupException closed) {
            loaded.countDown();
        }
    }

    private Map<TopicPartition, @Nullable OffsetAndMetadata> partitions(ProcessorTopology nodes) {
        var partitions = new HashMap<TopicPartition, @Nullable OffsetAndMetadata>();
        for (String topic : nodes.sourceTopics()) {
            List<PartitionInfo> found = consumer.partitionsFor(topic);
            if (found.isEmpty()) {
                throw new MissingSourceTopicException(
                        "Topic '" + topic + "' of a global store does not exist: create it before the start.");
            }
            found.forEach(partition -> partitions.put(new TopicPartition(topic, partition.partition()), null));
        }
        return partitions;
    }

    private void follow(StreamTask task, Map<String, String> topicsByStore) {
        consumer.assign(task.partitions());
        var loading = new GlobalLoading(consumer, topicsByStore, listener);
        while (true) {
            ConsumerRecords<byte[], byte[]> polled = consumer.poll(Duration.ofMillis(settings.pollMs()));
            polled.partitions().forEach(partition -> task.add(partition, polled.records(partition)));
            task.step(environment.clock().millis(), Integer.MAX_VALUE, InputLag.NONE);
            task.flush();
            if (loading.advance(polled)) {
                loaded.countDown();
            }
        }
    }

    void close() {
        consumer.wakeup();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
