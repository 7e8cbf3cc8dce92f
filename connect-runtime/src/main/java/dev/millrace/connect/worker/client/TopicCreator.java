package dev.millrace.connect.worker.client;

import dev.millrace.connect.access.MissingAclException;
import dev.millrace.connect.access.MissingAclException.Login;
import dev.millrace.connect.access.Right;
import dev.millrace.connect.task.TaskClock;
import dev.millrace.connect.task.source.TopicEnsurer;
import dev.millrace.connect.worker.storage.ClusterAdmin;
import dev.millrace.connect.worker.storage.Futures;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AclOperation;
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

    /** Keeps a request well below the number of partitions that a controller creates at once. */
    private static final int TOPICS_PER_REQUEST_MAX = 250;

    private final ClusterAdmin cluster;
    private final Function<String, NewTopic> wanted;
    private final TaskClock clock;
    private final Supplier<List<String>> expected;
    private final Set<String> ensured = new HashSet<>();

    public TopicCreator(Admin admin, Function<String, NewTopic> wanted, TaskClock clock) {
        this(admin, wanted, List::of, clock);
    }

    /** @param expected topics that are created together, as soon as one of them is needed. A sink then finds them in one rebalance */
    public TopicCreator(
            Admin admin, Function<String, NewTopic> wanted, Supplier<List<String>> expected, TaskClock clock) {
        this.expected = expected;
        this.cluster = new ClusterAdmin(admin);
        this.wanted = wanted;
        this.clock = clock;
    }

    @Override
    public void ensure(String topic) {
        if (ensured.contains(topic)) {
            return;
        }
        Set<String> topics = withExpected(topic);
        Set<String> missing = missing(topics);
        if (!missing.isEmpty()) {
            create(missing);
        }
        ensured.addAll(topics);
    }

    private Set<String> withExpected(String topic) {
        List<String> others = expected.get();
        Set<String> topics = new LinkedHashSet<>(List.of(topic));
        if (others.contains(topic)) {
            others.stream()
                    .filter(other -> !ensured.contains(other))
                    .limit(TOPICS_PER_REQUEST_MAX)
                    .forEach(topics::add);
        }
        return topics;
    }

    private Set<String> missing(Set<String> topics) {
        Map<String, KafkaFuture<TopicDescription>> answers =
                cluster.client().describeTopics(topics).topicNameValues();
        Set<String> missing = new LinkedHashSet<>();
        answers.forEach((topic, answer) -> {
            try {
                if (cluster.find(answer, "describe topic " + topic, UnknownTopicOrPartitionException.class)
                        .isEmpty()) {
                    missing.add(topic);
                }
            } catch (ConnectException e) {
                throw MissingAclException.explain(
                        e, Login.CONNECTOR, Right.onTopic(AclOperation.WRITE, topic)); // It includes DESCRIBE.
            }
        });
        return missing;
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

    private void create(Set<String> topics) {
        List<NewTopic> settings = topics.stream().map(wanted).toList();
        Map<String, KafkaFuture<Void>> answers =
                cluster.client().createTopics(settings).values();
        for (NewTopic topic : settings) {
            try {
                Futures.get(Objects.requireNonNull(answers.get(topic.name())), "create topic " + topic.name());
                LOG.info("Created topic {} with {} partitions", topic.name(), topic.numPartitions());
            } catch (ConnectException e) {
                if (!(e.getCause() instanceof TopicExistsException)) {
                    throw MissingAclException.explain(
                            e, Login.CONNECTOR, Right.onTopic(AclOperation.CREATE, topic.name()));
                }
            }
        }
        awaitLeaders(topics);
    }

    /**
     * Waits until all partitions have a leader. Otherwise a broker may take an idempotent producer's second batch while it
     * still refuses the first, and the producer would need minutes to recover.
     */
    private void awaitLeaders(Set<String> topics) {
        String topic = String.join(", ", topics);
        for (int tries = 0; tries < TRIES_MAX; tries++) {
            try {
                cluster.ends(cluster.partitions(topics));
                return;
            } catch (ConnectException e) {
                if (e.getCause() instanceof InterruptedException) {
                    throw e;
                }
                LOG.debug("Topic {} is not ready yet: {}", topic, e.getMessage());
                if (!clock.pause(RETRY_MS)) {
                    return; // The task has to stop.
                }
            }
        }
        throw new RetriableException("Topic " + topic + " was created, but its partitions have no leaders yet");
    }
}
