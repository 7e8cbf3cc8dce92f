package dev.millrace.connect.worker.group;

import dev.millrace.connect.access.MissingAclException.Login;
import dev.millrace.connect.access.Right;
import dev.millrace.connect.health.Trouble;
import dev.millrace.connect.plan.PlanImage;
import dev.millrace.connect.plan.Work;
import dev.millrace.connect.plan.group.Announcement;
import dev.millrace.connect.plan.group.Grant;
import dev.millrace.connect.plan.group.Membership;
import dev.millrace.rows.Lasting;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.FencedInstanceIdException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.InconsistentGroupProtocolException;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this worker in its group, on a thread of its own. The group has the id that Kafka Connect uses, but another protocol. The broker
 * therefore admits only one kind of worker at a time.
 */
public final class GroupMember implements WorkerGroup {
    private static final Logger LOG = LoggerFactory.getLogger(GroupMember.class);
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Duration CLOSE = Duration.ofSeconds(2);
    private static final Duration FIRST_JOIN = Duration.ofSeconds(60);

    /** A consumer joins only with a subscription. */
    private static final Pattern NO_TOPIC = Pattern.compile("^$");

    private final Membership membership;

    private final String groupId;
    private final Map<String, Object> consumerSettings;
    private final long silenceMsMax;
    private final InstantSource clock;
    private final CountDownLatch firstAttempt = new CountDownLatch(1);
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Thread thread = new Thread(new Lasting(this::run), "connect-group");
    private Runnable onChange = () -> {};
    private volatile @Nullable Consumer<?, ?> consumer;
    private volatile @Nullable Problem error;
    private double heartbeats;
    private volatile long contactMs;

    /** @param connection the consumer's settings for the connection, with group.id and group.instance.id */
    public GroupMember(
            String workerId,
            String configTopic,
            GroupSettings settings,
            Map<String, Object> connection,
            InstantSource clock) {
        this.membership = new Membership(workerId, configTopic);

        this.groupId = String.valueOf(connection.get(ConsumerConfig.GROUP_ID_CONFIG));
        this.silenceMsMax = Math.max(settings.rebalanceTimeoutMs(), 2L * settings.sessionTimeoutMs());
        this.clock = clock;
        this.consumerSettings = new HashMap<>(connection);
        consumerSettings.putAll(Map.of(
                ConsumerConfig.GROUP_PROTOCOL_CONFIG,
                "classic",
                ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
                false,
                ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG,
                false,
                ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG,
                settings.sessionTimeoutMs(),
                ConsumerConfig.HEARTBEAT_INTERVAL_MS_CONFIG,
                settings.heartbeatIntervalMs(),
                ConsumerConfig.MAX_POLL_INTERVAL_MS_CONFIG,
                settings.rebalanceTimeoutMs(),
                ConsumerConfig.PARTITION_ASSIGNMENT_STRATEGY_CONFIG,
                GroupProtocol.class.getName(),
                GroupProtocol.MEMBER,
                this));
        thread.setContextClassLoader(GroupMember.class.getClassLoader());
        thread.setDaemon(true);
    }

    @Override
    public void start(PlanImage plan, Runnable listener) {
        onChange = listener;
        claim(plan, Set.of());
        thread.start();
    }

    @Override
    public Set<Work> claim(PlanImage plan, Set<Work> running) {
        Set<Work> runnable = membership.claim(plan.version(), Work.allOf(plan), running);
        if (membership.needsRound()) {
            wake();
        }
        return runnable;
    }

    private void wake() {
        Consumer<?, ?> polling = consumer;
        if (polling != null) {
            polling.wakeup();
        }
    }

    private void run() {
        try {
            do {
                attend();
            } while (!closing.await(POLL.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            lose("The thread of group " + groupId + " was interrupted: restart the worker");
        }
    }

    /** Stays in the group until the worker closes or the group refuses it. */
    private void attend() {
        try (var opened =
                new KafkaConsumer<>(consumerSettings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer = opened;
            contactMs = clock.millis();
            opened.subscribe(NO_TOPIC);
            while (closing.getCount() > 0) {
                poll(opened);
            }
            opened.close(CloseOptions.timeout(CLOSE)
                    .withGroupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP));
        } catch (InconsistentGroupProtocolException e) {
            lose(
                    "Group " + groupId
                            + " has members of another kind, such as Kafka Connect workers: stop them, and this worker takes over");
        } catch (FencedInstanceIdException e) {
            consumerSettings.remove(ConsumerConfig.GROUP_INSTANCE_ID_CONFIG);
            lose("Another worker of group " + groupId
                    + " has the same id: give each its own rest.advertised.host.name or rest.advertised.port");
        } catch (GroupAuthorizationException e) {
            lose("Can't join group " + groupId + "; "
                    + Login.WORKER.needs(List.of(Right.onGroup(AclOperation.READ, groupId))));
        } catch (RuntimeException | OutOfMemoryError e) { // A plugin may have filled the heap.
            lose("Can't join group " + groupId + ": " + e);
        } finally {
            consumer = null;
        }
    }

    private void poll(Consumer<?, ?> opened) {
        if (membership.needsRound()) {
            opened.enforceRebalance("the worker's connectors or tasks have changed");
        }
        try {
            opened.poll(POLL);
        } catch (WakeupException e) {
            LOG.trace("Woken to start a round or to leave");
        }
        // The consumer retries silently, so only its count of answered heartbeats shows a lost connection.
        double answered = opened.metrics().values().stream()
                .filter(metric -> metric.metricName().name().equals("heartbeat-total"))
                .mapToDouble(metric -> ((Number) metric.metricValue()).doubleValue())
                .sum();
        if (answered != heartbeats) {
            heartbeats = answered;
            contactMs = clock.millis();
        } else if (error == null && clock.millis() - contactMs > silenceMsMax) {
            lose(Problem.of(Code.STALLED, cutOffError()));
        }
    }

    Announcement announce() {
        return membership.announce(ThreadLocalRandom.current().nextLong());
    }

    void onGrant(Grant grant, int generation) {
        if (!grant.workers().equals(membership.workers())) {
            LOG.info("The group has changed: group={} workers={}", groupId, new TreeSet<>(grant.workers()));
        }
        membership.onGrant(grant, generation);
        contactMs = clock.millis();
        error = null;
        firstAttempt.countDown();
        onChange.run();
    }

    private void lose(String reason) {
        lose(Problem.of(Code.OTHER, reason));
    }

    private void lose(Problem reason) {
        if (!reason.equals(error)) {
            LOG.warn("{}", reason);
        }
        error = reason;
        membership.onLost();
        firstAttempt.countDown();
        onChange.run();
    }

    @Override
    public Set<String> workers() {
        return membership.workers();
    }

    @Override
    public boolean isRebalancing() {
        return membership.isRebalancing();
    }

    @Override
    public boolean isCutOff() {
        Problem last = error;
        return last != null && last.code() == Code.STALLED;
    }

    @Override
    public @Nullable Trouble trouble() {
        return isCutOff() ? new Trouble(Trouble.State.STALLED, cutOffError(), contactMs) : null;
    }

    private String cutOffError() {
        return "Group " + groupId + " does not answer, so this worker runs no tasks: check the brokers and the network";
    }

    @Override
    public boolean hasLeft(String worker) {
        Set<String> members = workers();
        return !members.isEmpty() && !members.contains(worker);
    }

    @Override
    public int generation() {
        return membership.generation();
    }

    @Override
    public @Nullable String error() {
        return Objects.toString(error, null);
    }

    @Override
    public void requireMembership() {
        try {
            String reason = firstAttempt.await(FIRST_JOIN.toMillis(), TimeUnit.MILLISECONDS)
                    ? error()
                    : "Group " + groupId + " does not answer: check the brokers";
            if (reason != null) {
                throw new ConnectException(reason);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConnectException("Interrupted while joining group " + groupId, e);
        }
    }

    @Override
    public void close() {
        closing.countDown();
        wake();
        try {
            thread.join(2 * CLOSE.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
