package dev.millrace.connect.worker.client;

import dev.millrace.connect.task.TaskClock;
import dev.millrace.connect.task.TopicEnsurer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the topics of a connector, once each. Task's thread only. */
public final class TopicCreator implements TopicEnsurer {

    private static final Logger LOG = LoggerFactory.getLogger(TopicCreator.class);
    private static final long RETRY_MS = 50;
    private static final long UNAVAILABLE_RETRY_MS = 1_000;
    private static final int TRIES_MAX = 200;

    private final Admin admin;
    private final Function<String, NewTopic> wanted;
    private final TaskClock clock;
    private final Set<String> ensured = new HashSet<>();

    public TopicCreator(Admin admin, Function<String, NewTopic> wanted, TaskClock clock) {
        this.admin = admin;
        this.wanted = wanted;
        this.clock = clock;
    }

    @Override
    public void ensure(String topic) {
        if (ensured.contains(topic)) {
            return;
        }
        try {
            if (AdminAnswers.topic(admin, topic, UnknownTopicOrPartitionException.class)
                    .isEmpty()) {
                create(topic);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConnectException("Interrupted while topic " + topic + " was made", e);
        }
        ensured.add(topic);
    }

    /** Ensures a topic like {@link #ensure}, with retries while the brokers are unavailable, until the task has to stop. */
    public void ensureInTime(String topic) {
        inTime(topic, clock, () -> {
            ensure(topic);
            return topic;
        });
    }

    /** Repeats a request about a topic while the brokers are unavailable, until the task has to stop. */
    public static <T> T inTime(String topic, TaskClock clock, Supplier<T> request) {
        while (true) {
            try {
                return request.get();
            } catch (RetriableException e) {
                LOG.warn("Topic {} will be looked up again: {}", topic, e.getMessage());
                if (!clock.pause(UNAVAILABLE_RETRY_MS)) {
                    throw e;
                }
            }
        }
    }

    private void create(String topic) throws InterruptedException {
        NewTopic settings = wanted.apply(topic);
        try {
            admin.createTopics(Set.of(settings)).all().get();
            LOG.info("Created topic {} with {} partitions", topic, settings.numPartitions());
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof TopicExistsException)) {
                throw AdminAnswers.failure("Cannot create topic " + topic, e);
            }
        }
        awaitLeaders(topic);
    }

    /**
     * Waits until all partitions have a leader. Otherwise a broker may take an idempotent producer's second batch while it
     * still refuses the first, and the producer would need minutes to recover.
     */
    private void awaitLeaders(String topic) throws InterruptedException {
        for (int tries = 0; tries < TRIES_MAX; tries++) {
            try {
                Map<TopicPartition, OffsetSpec> partitions = new HashMap<>();
                for (TopicDescription described : admin.describeTopics(Set.of(topic))
                        .allTopicNames()
                        .get()
                        .values()) {
                    described
                            .partitions()
                            .forEach(partition -> partitions.put(
                                    new TopicPartition(topic, partition.partition()), OffsetSpec.latest()));
                }
                admin.listOffsets(partitions).all().get();
                return;
            } catch (ExecutionException e) {
                LOG.debug("Topic {} is not ready yet: {}", topic, e.getMessage());
                if (!clock.pause(RETRY_MS)) {
                    return; // The task has to stop.
                }
            }
        }
        throw new RetriableException("Topic " + topic + " was created, but its partitions have no leaders yet");
    }
}
