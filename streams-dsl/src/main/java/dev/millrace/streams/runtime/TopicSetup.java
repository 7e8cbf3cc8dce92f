package dev.millrace.streams.runtime;

import dev.millrace.streams.config.Settings;
import dev.millrace.streams.errors.MissingTopicException;
import dev.millrace.streams.errors.StreamsException;
import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.evolution.Continuation;
import dev.millrace.streams.plan.TopicLayout;
import dev.millrace.streams.runtime.input.HostedInput;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits for the input topics, and creates and checks the internal ones: before the first thread joins the group, and after each
 * rebalance. Each instance does the same; topics that another instance has created are used as they are.
 */
public final class TopicSetup {

    private static final Logger LOG = LoggerFactory.getLogger(TopicSetup.class);
    private static final long CALL_TIMEOUT_MS = 30_000;

    /** Disk space is freed by whole segments, so topics whose records are deleted all the time have small ones. */
    private static final Map<String, String> PURGEABLE = Map.of("segment.bytes", Integer.toString(50 * 1024 * 1024));

    private final Engine engine;
    private final Admin admin;
    private final Backoff backoff = new Backoff();
    private final BooleanSupplier closing;
    private final long begunAtMs;
    private final Map<String, Uuid> topicIds = new HashMap<>();
    private FrontEnd frontEnd;
    private Map<String, String> renamed = Map.of();
    private volatile Set<String> missingInputs = Set.of();

    public TopicSetup(Engine engine, Admin admin, BooleanSupplier closing) {
        this.engine = engine;
        this.frontEnd = engine.frontEnd;
        this.admin = admin;
        this.closing = closing;
        this.begunAtMs = engine.clock.nowMs();
    }

    /**
     * Prepares the topics for the start. Waits up to {@code task.timeout.ms} for the brokers.
     *
     * @return false if the application is closed meanwhile
     * @throws StreamsException if input topics stay missing, or if topics don't match the topology
     */
    public boolean run() throws InterruptedException {
        while (!closing.getAsBoolean()) {
            try {
                Map<String, Integer> inputs = awaitInputs();
                if (inputs != null) {
                    setUp(inputs);
                    return true;
                }
            } catch (RetriableException e) {
                if (elapsedMs() >= engine.settings.taskTimeoutMs()) {
                    throw new StreamsException("Application '" + engine.settings.applicationId()
                            + "' can't start after " + engine.settings.taskTimeoutMs() + " ms: " + e.getMessage());
                }
                pause(String.valueOf(e.getMessage()));
            }
        }
        return false;
    }

    /**
     * Checks the topics of a running application, and creates the internal ones that are missing.
     *
     * @return whether a repartition topic was created
     * @throws TopologyException if input topics stay missing, or if topics don't match the topology
     */
    boolean recheck() throws InterruptedException {
        Map<String, Integer> inputs = awaitInputs();
        return inputs != null
                && !Collections.disjoint(
                        createMissing(wanted(engine.topics, inputs)), engine.topics.repartitionTopics());
    }

    /** Returns the front end with the topics that {@link #run} has set up. Some may keep the names of an earlier topology. */
    public FrontEnd frontEnd() {
        return frontEnd.withNames(renamed);
    }

    /** Returns the input topics that did not exist at the last look. Any thread. */
    public Set<String> missingInputs() {
        return missingInputs;
    }

    /** Returns the number of partitions of each external input, or null if the application is closed meanwhile. */
    private @Nullable Map<String, Integer> awaitInputs() throws InterruptedException {
        while (!closing.getAsBoolean()) {
            Map<String, Integer> inputs = countsOf(externalInputs(engine.topics, admin));
            var missing = new TreeSet<>(engine.topics.externalInputs());
            missing.addAll(engine.topics.globalTopics());
            missing.removeAll(inputs.keySet());
            missing.removeAll(countsOf(engine.topics.globalTopics()).keySet());
            missingInputs = Collections.unmodifiableSet(missing);
            if (missing.isEmpty()) {
                return inputs;
            }
            if (elapsedMs() >= engine.settings.inputTopicsWaitMs()) {
                throw new MissingTopicException("Input topics of application '" + engine.settings.applicationId()
                        + "' do not exist: " + missing + ". Create them, or raise "
                        + Settings.INPUT_TOPICS_WAIT_MS + " to wait for them longer than "
                        + engine.settings.inputTopicsWaitMs() + " ms.");
            }
            pause("input topics do not exist: " + missing);
        }
        return null;
    }

    private long elapsedMs() {
        return engine.clock.nowMs() - begunAtMs;
    }

    private void pause(String reason) throws InterruptedException {
        LOG.info("Waiting for topics: application={} reason={}", engine.settings.applicationId(), reason);
        Thread.sleep(backoff.nextMs());
    }

    private void setUp(Map<String, Integer> inputs) throws InterruptedException {
        var guard = new TopologyGuard(engine, admin);
        Continuation continuation = guard.check();
        renamed = continuation.renamed();
        frontEnd = withHeldOutputs(engine.frontEnd);
        Map<String, NewTopic> wanted = wanted(frontEnd.topics().withNames(renamed), inputs);
        if (continuation.changed()) {
            wanted.put(guard.topic, topic(guard.topic, 1, Map.of(), Map.of("cleanup.policy", "compact")));
        }
        createMissing(wanted);
        if (continuation.changed()) {
            guard.record(continuation.roles());
        }
    }

    /** A query holds its results itself. A job that has lost its mirror keeps its stores, which may have the rest of a step. */
    private FrontEnd withHeldOutputs(FrontEnd plain) throws InterruptedException {
        HostedInput host = engine.hostedInput;
        if (host == null
                || !(plain instanceof DslFrontEnd dsl)
                || dsl.topics().plan().isQuery()) {
            return plain;
        }
        var holding = new DslFrontEnd(dsl.settings(), dsl.topics().holdingTables(), dsl.globalStores());
        boolean takesSteps = host.mayFollowMirror() && engine.settings.exactlyOnce();
        return takesSteps || !countsOf(holding.topics().heldChangelogs()).isEmpty() ? holding : plain;
    }

    /** Returns the names of the topics that were missing. Creates none if an existing one has other partitions. */
    private Set<String> createMissing(Map<String, NewTopic> wanted) throws InterruptedException {
        Map<String, Integer> there = countsOf(wanted.keySet());
        engine.state.forgetOutdated(topicIds);
        var missing = new LinkedHashMap<String, NewTopic>();
        for (NewTopic topic : wanted.values()) {
            Integer existing = there.get(topic.name());
            if (existing == null) {
                missing.put(topic.name(), topic);
            } else if (existing != topic.numPartitions()) {
                throw new TopologyException(
                        "Internal topic '" + topic.name() + "' has " + existing + " partitions and the topology "
                                + "needs " + topic.numPartitions()
                                + ": the input's partitions or the topology have changed. Recompute the job. "
                                + "Outside a pipeline, delete its internal topics, or give it another application.id.");
            }
        }
        new TopicCreation(admin, engine.futureTimestamps.topicDefaults()).create(missing.values());
        return missing.keySet();
    }

    /** Returns the named input topics, and the existing ones that match a pattern. */
    static Set<String> externalInputs(TopicLayout topics, Admin admin) throws InterruptedException {
        var names = new TreeSet<>(topics.externalInputs());
        if (!topics.inputPatterns().isEmpty()) {
            await(admin.listTopics().names()).stream()
                    .filter(topic -> topics.subTopologyOf(topic) != null)
                    .forEach(names::add);
            names.removeAll(topics.repartitionTopics());
        }
        return names;
    }

    private Map<String, NewTopic> wanted(TopicLayout topics, Map<String, Integer> inputPartitions) {
        var wanted = new LinkedHashMap<String, NewTopic>();
        for (TopicLayout.InternalTopic topic : topics.internalTopics(inputPartitions)) {
            Map<String, String> defaults = topics.repartitionTopics().contains(topic.name()) ? PURGEABLE : Map.of();
            wanted.put(topic.name(), topic(topic.name(), topic.partitions(), defaults, topic.config()));
        }
        return wanted;
    }

    /** Returns the new topic. The user's settings override the defaults; required settings override both. */
    private NewTopic topic(String name, int partitions, Map<String, String> defaults, Map<String, String> required) {
        var all = new HashMap<>(defaults);
        all.putAll(engine.futureTimestamps.topicDefaults());
        all.putAll(engine.settings.topicConfig());
        all.putAll(required);
        short replication = engine.settings.replicationFactor();
        Optional<Short> factor = replication < 1 ? Optional.empty() : Optional.of(replication);
        return new NewTopic(name, Optional.of(partitions), factor).configs(all);
    }

    private Map<String, Integer> countsOf(Collection<String> topics) throws InterruptedException {
        var counts = new HashMap<String, Integer>();
        for (Map.Entry<String, KafkaFuture<TopicDescription>> described :
                admin.describeTopics(topics).topicNameValues().entrySet()) {
            try {
                TopicDescription topic = await(described.getValue());
                counts.put(described.getKey(), topic.partitions().size());
                topicIds.put(described.getKey(), topic.topicId());
            } catch (UnknownTopicOrPartitionException absent) {
                topicIds.put(described.getKey(), Uuid.ZERO_UUID);
                LOG.debug("Topic is missing: topic={}", described.getKey());
            } catch (TopicAuthorizationException unnamed) {
                throw new TopicAuthorizationException(Set.of(described.getKey()));
            }
        }
        return counts;
    }

    static <T> T await(Future<T> future) throws InterruptedException {
        try {
            return future.get(CALL_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new org.apache.kafka.common.errors.TimeoutException(
                    "No answer within " + CALL_TIMEOUT_MS + " ms.", e);
        } catch (ExecutionException e) {
            throw unwrap(e);
        }
    }

    static RuntimeException unwrap(ExecutionException failure) {
        Throwable cause = failure.getCause();
        return cause instanceof RuntimeException unchecked
                ? unchecked
                : new StreamsException("A request to the brokers failed: " + cause, cause);
    }
}
