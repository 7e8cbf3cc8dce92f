package dev.millrace.streams.runtime;

import dev.millrace.rows.ClientInternals;
import dev.millrace.rows.consumer.BlockCollector;
import dev.millrace.rows.producer.SplitGuard;
import dev.millrace.streams.config.Settings;
import dev.millrace.streams.disk.MemoryBudget;
import dev.millrace.streams.errors.DeliveryException;
import dev.millrace.streams.errors.StreamsException;
import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.placement.StateLag;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.process.StreamTask;
import dev.millrace.streams.process.schedule.Clock;
import dev.millrace.streams.runtime.commit.ProducerSession;
import dev.millrace.streams.runtime.commit.TransactionTimeout;
import dev.millrace.streams.runtime.group.Membership;
import dev.millrace.streams.runtime.group.StandbyMembership;
import dev.millrace.streams.runtime.input.ConsumerLag;
import dev.millrace.streams.runtime.input.OffsetReset;
import dev.millrace.streams.runtime.task.AssignedTask;
import dev.millrace.streams.runtime.task.LocalTables;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.InvalidOffsetException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.FencedInstanceIdException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls for the tasks of one thread, restores them, and has a {@link TaskScheduler} run them. It alone uses its clients and tasks; other threads read the {@link
 * #status} that it publishes.
 *
 * <p>All errors between clients and brokers (fenced, timed out, aborted, removed from the group, broker unavailable) have
 * one remedy: uncommitted work is dropped, a new producer fences the old one, and the tasks are rebuilt from committed
 * offsets, checkpoints and changelogs, after pauses that grow with each failure. Only errors that a retry can't fix end the thread: a
 * failed record, topics that don't match the topology, a missing permission, a bug.
 */
public final class StreamThread implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(StreamThread.class);

    /** The longest wait for a check of the topics between two polls. */
    private static final long TOPIC_CHECK_WAIT_MS = 100;

    /** The longest wait for a client's last request. */
    private static final Duration LAST_REQUEST_TIMEOUT = Duration.ofSeconds(1);

    /** Receives a thread's events, on that thread. */
    public interface Listener {
        void onStatus(StreamThread thread);

        /**
         * Called at the end of the thread.
         *
         * @param failure null if the thread was closed
         */
        void onEnd(StreamThread thread, @Nullable Throwable failure);
    }

    private final Engine engine;
    private final int number;
    private final MemoryBudget.Share memory;
    private final Listener listener;
    private final Consumer<byte[], byte[]> consumer;
    private final @Nullable BlockCollector blocks;
    private final @Nullable Metric responses;
    private final Admin admin;
    private final ChangelogReader changelogs;
    private final TaskSlots tasks;
    private final @Nullable Standbys standbys;
    private final LocalTables tables;
    private final Membership membership;
    private final OffsetReset offsetReset;
    private final TopicCheck topics;
    private final Clock clock;
    private final Committer committer;
    private final @Nullable StepDriver steps;
    private final TaskScheduler scheduler;
    private final LocalRouting routing;
    private final LagGauge lag;
    private final ThreadObserver observer;
    private final long pollIntervalMsMax;
    private final TransactionTimeout transactionTimeout;
    private final Backoff backoff = new Backoff();
    private final TaskQueries queries = new TaskQueries();
    private final CountDownLatch closing = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);

    private volatile @Nullable ProducerSession session;
    private @Nullable RuntimeException failedInRebalance;
    private boolean hadProducer;
    private boolean joined;
    private volatile long polledAtMs;
    private volatile boolean abandoned;
    private volatile boolean leavesForGood;
    private volatile boolean waitsForRecords;
    private volatile ThreadStatus status = ThreadStatus.NEW;

    /**
     * Creates a thread.
     *
     * @param number the number of this thread in the application; a replacement has the number of the failed one
     */
    public static StreamThread create(Engine engine, int number, Listener listener) {
        MemoryBudget.Share memory =
                engine.state.budget().open(engine.inputTopics().size());
        try {
            return new StreamThread(engine, number, memory, listener);
        } catch (RuntimeException e) {
            memory.close();
            throw e;
        }
    }

    private StreamThread(Engine engine, int number, MemoryBudget.Share memory, Listener listener) {
        this.memory = memory;
        this.engine = engine;
        this.number = number;
        this.listener = listener;
        StandbyMembership ofStandbys = engine.standbySettings == null
                ? null
                : new StandbyMembership(
                        engine.standbySettings, engine.clients.identity(number), this::stateLags, engine.clock::nowMs);
        this.membership = new Membership(
                ofStandbys == null ? engine.state::offsetSums : engine.state::changelogOffsetSums,
                engine.clock::nowMs,
                ofStandbys != null && engine.settings.exactlyOnce());
        this.tables = new LocalTables(engine.state, memory, engine.stateSettings, engine.clock);
        int fetchBytes = memory.fetchBytes();
        this.consumer = engine.clients.mainConsumer(number, fetchBytes, membership, ofStandbys);
        // An application's subclass may change the records that it polls.
        this.blocks = consumer.getClass() == KafkaConsumer.class && ClientInternals.areKnown()
                ? BlockCollector.installIn(consumer)
                : null;
        this.responses = consumer.metrics().values().stream()
                .filter(metric -> metric.metricName().name().equals("response-total")
                        && metric.metricName().group().equals("consumer-metrics"))
                .findAny()
                .orElse(null);
        this.admin = engine.clients.admin();
        this.transactionTimeout = engine.clients.transactionTimeout(engine.clock);
        this.changelogs = new ChangelogReader(engine, admin, engine.clients.restoreConsumer(number, fetchBytes));
        this.offsetReset = new OffsetReset(
                consumer, engine.clients::offsetReset, engine.frontEnd::wallClockMs, engine.counters().gaps);
        this.topics = new TopicCheck(
                engine.settings.applicationId() + "-topic-check-" + number,
                () -> new TopicSetup(engine, admin, () -> false).recheck(),
                () -> consumer.enforceRebalance("created a repartition topic"));
        FrontEnd.TaskFactory factory = engine.frontEnd.taskFactory(engine.processId, number);
        this.observer = factory.observer();
        this.tasks = new TaskSlots(engine, factory, consumer, offsetReset, changelogs, tables);
        this.standbys = ofStandbys == null
                ? null
                : new Standbys(engine, number, fetchBytes, ofStandbys, factory, tables, admin);
        this.lag = new LagGauge(engine, tasks);
        this.clock = engine.clock;
        this.committer = new Committer(engine, consumer, admin, tasks, tables, observer, this::onCommitted);
        this.pollIntervalMsMax = engine.clients.maxPollIntervalMs();
        this.routing = new LocalRouting(engine, consumer, admin, tasks, committer);
        this.steps = engine.hostedInput == null
                ? null
                : new StepDriver(engine, engine.hostedInput, consumer, admin, tasks, committer);
        this.scheduler = new TaskScheduler(engine, tasks, committer, new ConsumerLag(consumer, engine.settings), steps);
    }

    public static String name(Settings settings, int number) {
        return Objects.requireNonNullElse(settings.clientId(), settings.applicationId()) + "-StreamThread-" + number;
    }

    /** Returns the tasks whose stores are restored. Other threads may use only their ids, partitions and queryable stores. */
    public List<StreamTask> runningTasks() {
        return tasks.runningTasks();
    }

    /**
     * Has the thread pass its running tasks to a function that only reads them. Any thread.
     *
     * @return never completes if the thread hangs or ends; cancel it after a timeout
     */
    public <T> CompletableFuture<T> query(Function<List<StreamTask>, T> reading) {
        return queries.add(reading);
    }

    /** Returns all tasks, including those that wait or restore. Any thread. */
    public List<AssignedTask> assignedTasks() {
        return tasks.assignedTasks();
    }

    /** Any thread. */
    public StandbyStatus standbys() {
        return standbys == null ? StandbyStatus.NONE : standbys.status();
    }

    /** Returns whether the thread has ended within the time. Any thread. */
    public boolean awaitEnd(Duration timeout) throws InterruptedException {
        return ended.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    public boolean hasEnded() {
        return ended.getCount() == 0;
    }

    public int number() {
        return number;
    }

    public ThreadStatus status() {
        return status;
    }

    /** Returns whether the thread polls and has no other work. Any thread. */
    public boolean waitsForRecords() {
        return waitsForRecords;
    }

    /** Returns the end of the last poll. Any thread. */
    public long polledAtMs() {
        return polledAtMs;
    }

    /** Returns the number of responses that the thread's consumer has received; -1 if it counts none. Any thread. */
    public long responses() {
        return responses == null ? -1 : ((Number) responses.metricValue()).longValue();
    }

    /** Has the thread commit after its next poll. Returns at once. Any thread. */
    public void requestCommit() {
        committer.request();
    }

    /** Returns whether no commit has followed the last request. Any thread. */
    public boolean owesCommit() {
        return committer.isRequested();
    }

    /** Returns the unprocessed records in the thread's partitions; -1 if that is not known, as in a pause. Any thread. */
    public long lag() {
        return lag.value();
    }

    /**
     * Keeps a thread that hangs from writing, and removes it from the group. Its consumer would otherwise keep the tasks until {@code
     * max.poll.interval.ms} has passed. Waits for the brokers. Any thread.
     */
    public void abandon() {
        abandoned = true;
        close();
        ProducerSession open = session;
        if (open != null) {
            closeQuietly("producer", open::cutOff);
        }
        closeQuietly(
                "consumer", () -> engine.clients.removeFromGroup(admin, number).get());
    }

    /** Commits, leaves the group and ends the thread. Returns at once. Any thread. */
    public void close() {
        closing.countDown();
    }

    /** Makes a static member leave the group at its end too, so that the others take its tasks at once. Any thread. */
    public void leaveForGood() {
        leavesForGood = true;
    }

    @Override
    public void run() {
        Throwable failure = null;
        try {
            polledAtMs = clock.nowMs();
            lag.start(polledAtMs);
            observer.onStart(this);
            subscribe();
            while (closing.getCount() > 0) {
                runOnce();
            }
            commitLast();
            if (steps != null) {
                steps.halt();
            }
        } catch (InterruptedException | InterruptException e) {
            LOG.warn("Interrupted: thread={}", number);
        } catch (Throwable e) {
            failure = e;
        } finally {
            closeClients();
            ended.countDown();
            listener.onEnd(this, failure);
        }
    }

    private void subscribe() {
        List<Pattern> patterns = engine.topics.inputPatterns();
        if (patterns.isEmpty()) {
            consumer.subscribe(engine.inputTopics(), new Assignment());
            return;
        }
        String any = Stream.concat(
                        engine.inputTopics().stream().map(Pattern::quote),
                        patterns.stream().map(Pattern::pattern))
                .collect(Collectors.joining(")|(?:", "(?:", ")"));
        consumer.subscribe(Pattern.compile(any), new Assignment());
    }

    private void runOnce() throws InterruptedException {
        try {
            ProducerSession open = openSession();
            poll();
            if (engine.group().shutdownOrdered()) {
                throw new StreamsException(
                        "Another instance has shut the application down: see its log for the cause.");
            }
            if (membership.takeRebalanceRequest()) {
                consumer.enforceRebalance("restarted with the previous assignment");
            }
            if (standbys != null) {
                standbys.onPolled(tasks);
            }
            if (!topics.hasPassed()) {
                publish();
                topics.await(TOPIC_CHECK_WAIT_MS);
            }
            if (membership.assignmentIsUsable() && topics.hasPassed()) {
                open.lookUpOnce(engine.clients.manyTopics);
                tasks.buildPending(open, standbys);
                if (standbys != null) {
                    standbys.openAssigned();
                }
            }
            if (!membership.expectsNewGeneration()) {
                restore();
                routing.update(open);
                scheduler.run(
                        open,
                        engine.paused.getAsBoolean() || engine.group().shutdownRequested() || !topics.hasPassed());
            }
            followStandbys();
            publish();
            lag.maybeMeasure(polledAtMs);
            queries.run(tasks.runningTasks());
            if (status.allRunning()) {
                tables.maybeRemoveUnused();
                if (lag.value() == 0 && scheduler.isIdle() && !open.hasUncommitted()) {
                    engine.onProgress(number);
                }
            }
        } catch (FencedInstanceIdException e) {
            throw new StreamsException(
                    "Another process has joined the group with this one's identity: give each instance its own group.instance.id, if set, and don't copy state.dir.",
                    e);
        } catch (DeliveryException | KafkaException e) {
            BrokerLimits.check(e);
            if (isBeyondRetry(e)) {
                throw e;
            }
            recover(e);
        }
    }

    private ProducerSession openSession() {
        ProducerSession open = session;
        if (open == null) {
            open = ProducerSession.open(
                    createProducer(),
                    engine.settings.exactlyOnce(),
                    transactionTimeout,
                    engine.futureTimestamps,
                    new SplitGuard(topic -> SplitGuard.limitOf(admin, topic)),
                    memory::unsentBytesMax,
                    engine.counters());
            session = open;
            if (abandoned) {
                open.cutOff();
            }
        }
        return open;
    }

    /** Returns a new producer. Once the settings have worked, a failure has another cause, such as the name service, and is retried. */
    private Producer<byte[], byte[]> createProducer() {
        try {
            Producer<byte[], byte[]> producer = engine.clients.producer(number, transactionTimeout);
            hadProducer = true;
            return producer;
        } catch (KafkaException e) {
            if (hadProducer) {
                throw e;
            }
            throw new TopologyException(
                    "The producer's settings can't be used: "
                            + Objects.requireNonNullElse(e.getCause(), e).getMessage(),
                    e);
        }
    }

    private void poll() throws InterruptedException {
        long waitMs = changelogs.idle() && (standbys == null || !standbys.areBehind()) ? scheduler.pollWaitMs() : 0;
        if (membership.expectsNewGeneration()) {
            waitMs = TaskScheduler.WORK_MS_MIN;
        }
        tasks.resumeDrained();
        ConsumerRecords<byte[], byte[]> polled = ConsumerRecords.empty();
        waitsForRecords = changelogs.idle() && scheduler.isIdle();
        long startMs = clock.nowMs();
        try {
            if (steps != null && !membership.expectsNewGeneration()) {
                waitMs = steps.awaitRound(waitMs);
            }
            polled = consumer.poll(Duration.ofMillis(waitMs));
        } catch (InvalidOffsetException e) {
            offsetReset.apply(e);
        } finally {
            waitsForRecords = false;
        }
        polledAtMs = clock.nowMs();
        observer.onPoll(polled.count(), polledAtMs - startMs);
        RuntimeException failed = failedInRebalance;
        if (failed != null) {
            failedInRebalance = null;
            throw failed;
        }
        if (steps != null) {
            steps.onPolled(polled.partitions());
        }
        tasks.add(polled, blocks);
        if (polled.isEmpty() && scheduler.isIdle()) {
            committer.onIdle();
        }
    }

    private void restore() throws InterruptedException {
        if (!changelogs.idle()) {
            long waitMs = tasks.running().isEmpty() ? engine.settings.pollMs() : 0;
            long startMs = clock.nowMs();
            tasks.restored(changelogs.step(Duration.ofMillis(waitMs)));
            observer.onRestore(clock.nowMs() - startMs);
        }
    }

    private void followStandbys() throws InterruptedException {
        if (standbys != null) {
            standbys.follow(!changelogs.idle());
            String reason = standbys.takeRebalanceRequest(tasks);
            if (reason != null) {
                consumer.enforceRebalance(reason);
            }
        }
    }

    private Map<TaskId, StateLag> stateLags() {
        Map<TaskId, StateLag> lags = Objects.requireNonNull(standbys).lags();
        ProducerSession open = session;
        if (open != null) {
            lags.putAll(tasks.stateLags(open.delivered));
        }
        return lags;
    }

    private void onCommitted() {
        backoff.reset();
        engine.onProgress(number);
    }

    private void recover(RuntimeException cause) throws InterruptedException {
        engine.onRetry(number, cause);
        long pauseMs = backoff.nextMs();
        LOG.warn(
                "Going back to what is committed: application={} thread={} tasks={} pauseMs={} cause={}",
                engine.settings.applicationId(),
                number,
                tasks.size(),
                pauseMs,
                cause.getMessage());
        LOG.debug("Cause", cause);
        engine.counters().tasksRebuilt.add(tasks.running().size());
        endSession(ProducerSession::abandon);
        tasks.reset();
        scheduler.reset();
        resetSteps();
        if (standbys != null) {
            standbys.onRebuild();
        }
        publish();
        closing.await(pauseMs, TimeUnit.MILLISECONDS);
        topics.start(); // A topic that is gone may be the cause.
    }

    private void resetSteps() {
        if (steps != null) {
            steps.reset();
        }
    }

    private void commitLast() {
        ProducerSession open = session;
        if (open == null || abandoned) {
            return;
        }
        try {
            committer.commitBeforeClosing(open);
        } catch (DeliveryException | KafkaException e) {
            LOG.warn(
                    "The last commit failed; its records will be processed again: thread={} cause={}",
                    number,
                    e.getMessage());
        }
    }

    /** Closes each client on its own, so that a failing one doesn't keep the others open. */
    private void closeClients() {
        topics.close();
        tasks.close();
        if (standbys != null) {
            closeQuietly("standby consumer", standbys);
        }
        memory.close();
        closeQuietly("metrics", observer::onEnd);
        endSession(ProducerSession::close);
        closeQuietly("restore consumer", changelogs);
        if (blocks != null) {
            blocks.close();
        }
        CloseOptions options = engine.clients.mainConsumerClosing(leavesForGood);
        if (joined || options.groupMembershipOperation() != CloseOptions.GroupMembershipOperation.LEAVE_GROUP) {
            closeQuietly("consumer", () -> consumer.close(options));
            closeQuietly("admin", () -> admin.close(LAST_REQUEST_TIMEOUT));
        } else {
            closeQuietly("consumer", () -> consumer.close(options.withTimeout(LAST_REQUEST_TIMEOUT)));
            closeQuietly("consumer", this::leaveWhileJoining);
            closeQuietly("admin", () -> admin.close(Duration.ZERO));
        }
    }

    /**
     * A consumer that is still joining has no member id to leave with, so the group would await its timeout. The removal takes two requests, and a
     * closing admin client would not send the second.
     */
    private void leaveWhileJoining() throws InterruptedException {
        try {
            engine.clients.removeFromGroup(admin, number).get(LAST_REQUEST_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("The thread is no member, or the brokers don't answer: thread={}", number, e);
        }
    }

    private void endSession(java.util.function.Consumer<ProducerSession> end) {
        ProducerSession open = session;
        session = null;
        if (open != null) {
            closeQuietly("producer", () -> end.accept(open));
        }
    }

    private void closeQuietly(String client, AutoCloseable closeable) {
        try {
            closeable.close();
        } catch (Exception e) {
            LOG.warn("A client did not close: thread={} client={} cause={}", number, client, e.toString());
        }
    }

    private void publish() {
        var next = new ThreadStatus(
                joined && topics.hasPassed() && (standbys == null || !standbys.awaitsTasks()),
                tasks.size(),
                tasks.running().size(),
                changelogs.remaining(),
                Map.copyOf(committer.committed()));
        ThreadStatus before = status;
        status = next;
        if (next.allRunning() != before.allRunning()) {
            listener.onStatus(this);
        }
    }

    static boolean isBeyondRetry(RuntimeException error) {
        for (Throwable at = error; at != null; at = at.getCause()) {
            if (at instanceof AuthorizationException
                    || at instanceof AuthenticationException
                    || at instanceof UnsupportedVersionException
                    || at instanceof InvalidConfigurationException
                    || at instanceof InterruptException) {
                return true;
            }
        }
        return false;
    }

    /** Called within {@code poll}. Failures are handled after it. */
    private final class Assignment implements ConsumerRebalanceListener {

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            joined = true;
            resetSteps();
            if (engine.inputPlan.loadsTables()) {
                committer.request(); // A new instance waits for this one's offsets.
            }
            topics.start();
            if (failedInRebalance == null && tasks.extendsBuiltTask(partitions)) {
                failedInRebalance = new DeliveryException(
                        "A task has got further partitions", new IllegalStateException("Assigned: " + partitions));
            }
            tasks.assigned(partitions);
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            ProducerSession open = session;
            try {
                if (open != null && failedInRebalance == null) {
                    committer.commitBeforeClosing(open);
                }
            } catch (RebalanceInProgressException e) {
                LOG.debug("Offsets not taken during a rebalance: thread={}", number, e);
            } catch (RuntimeException e) {
                failedInRebalance = e;
            } finally {
                tasks.removed(partitions);
            }
        }

        @Override
        public void onPartitionsLost(Collection<TopicPartition> partitions) {
            ProducerSession open = session;
            joined = false;
            long sincePollMs = clock.nowMs() - polledAtMs;
            if (sincePollMs >= pollIntervalMsMax) {
                LOG.warn(
                        "Lost tasks because one record took too long: thread={} tookMs={} max.poll.interval.ms={}. Set "
                                + "consumer.max.poll.interval.ms to more than one record takes",
                        number,
                        sincePollMs,
                        pollIntervalMsMax);
            }
            if (open != null && open.hasUncommitted()) {
                failedInRebalance = new DeliveryException(
                        "Tasks were given to others meanwhile",
                        new IllegalStateException("No longer a member of the group"));
            }
            tasks.removed(partitions);
        }
    }
}
