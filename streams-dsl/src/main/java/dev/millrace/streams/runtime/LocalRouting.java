package dev.millrace.streams.runtime;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.process.LocalExchange;
import dev.millrace.streams.runtime.commit.ProducerSession;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;

/** Tells a thread's {@link LocalExchange} when the thread has all tasks, and when the topics of its routes are read. The stream thread only. */
final class LocalRouting {

    private final Engine engine;
    private final Consumer<?, ?> consumer;
    private final Admin admin;
    private final TaskSlots tasks;
    private final Committer committer;

    private long checkedGeneration = -1;
    private Map<TopicPartition, Long> ends = Map.of();

    LocalRouting(Engine engine, Consumer<?, ?> consumer, Admin admin, TaskSlots tasks, Committer committer) {
        this.engine = engine;
        this.consumer = consumer;
        this.admin = admin;
        this.tasks = tasks;
        this.committer = committer;
    }

    /** Call it before the tasks process records. */
    void update(ProducerSession session) throws InterruptedException {
        LocalExchange exchange = tasks.exchange;
        if (exchange.topics().isEmpty()) {
            return;
        }
        if (checkedGeneration != tasks.generation() && tasks.allBuilt() && hasAllPartitions()) {
            if (session.hasUncommitted()) {
                session.awaitSent();
                committer.request(); // With exactly-once, only a commit makes those records readable.
            }
            ends = new InputProgress(engine, admin).ends(exchange.topics());
            exchange.drain(tasks.builtTasks());
        }
        checkedGeneration = tasks.generation();
        exchange.open(partition ->
                tasks.isRunning(partition) && consumer.position(partition) >= requireNonNull(ends.get(partition)));
    }

    private boolean hasAllPartitions() {
        Map<String, Long> assigned = consumer.assignment().stream()
                .collect(Collectors.groupingBy(TopicPartition::topic, Collectors.counting()));
        return engine.inputTopics().stream()
                .allMatch(topic -> assigned.getOrDefault(topic, -1L)
                        == consumer.partitionsFor(topic).size());
    }
}
