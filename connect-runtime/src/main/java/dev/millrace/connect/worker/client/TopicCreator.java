package dev.millrace.connect.worker.client;

import dev.millrace.connect.access.MissingAclException;
import dev.millrace.connect.access.MissingAclException.Login;
import dev.millrace.connect.access.Right;
import dev.millrace.connect.task.TaskClock;
import dev.millrace.connect.task.TopicEnsurer;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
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

    private final Admin admin;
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
        this.admin = admin;
        this.wanted = wanted;
        this.clock = clock;
    }

    @Override
    public void ensure(String topic) {
        if (ensured.contains(topic)) {
            return;
        }
        Set<String> topics = withExpected(topic);
        try {
            Set<String> missing = missing(topics);
            if (!missing.isEmpty()) {
                create(missing);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConnectException("Interrupted while topic " + topic + " was made", e);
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
                admin.describeTopics(topics).topicNameValues();
        Set<String> missing = new LinkedHashSet<>();
        answers.forEach((topic, answer) -> {
            try {
                if (AdminAnswers.find(answer, "Cannot look up topic " + topic, UnknownTopicOrPartitionException.class)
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

    private void create(Set<String> topics) throws InterruptedException {
        List<NewTopic> settings = topics.stream().map(wanted).toList();
        Map<String, KafkaFuture<Void>> answers = admin.createTopics(settings).values();
        for (NewTopic topic : settings) {
            try {
                Objects.requireNonNull(answers.get(topic.name())).get();
                LOG.info("Created topic {} with {} partitions", topic.name(), topic.numPartitions());
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof TopicExistsException)) {
                    throw MissingAclException.explain(
                            AdminAnswers.failure("Cannot create topic " + topic.name(), e),
                            Login.CONNECTOR,
                            Right.onTopic(AclOperation.CREATE, topic.name()));
                }
            }
        }
        awaitLeaders(topics);
    }

    /**
     * Waits until all partitions have a leader. Otherwise a broker may take an idempotent producer's second batch while it
     * still refuses the first, and the producer would need minutes to recover.
     */
    private void awaitLeaders(Set<String> topics) throws InterruptedException {
        String topic = String.join(", ", topics);
        for (int tries = 0; tries < TRIES_MAX; tries++) {
            try {
                var described = admin.describeTopics(topics).allTopicNames().get();
                AdminAnswers.offsets(admin, described.values(), OffsetSpec.latest())
                        .get();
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
