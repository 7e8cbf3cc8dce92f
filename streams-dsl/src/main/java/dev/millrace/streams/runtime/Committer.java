package dev.millrace.streams.runtime;

import dev.millrace.streams.errors.DeliveryException;
import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.process.StreamTask;
import dev.millrace.streams.process.schedule.Clock;
import dev.millrace.streams.process.schedule.OrderedCommit;
import dev.millrace.streams.runtime.commit.FiniteCommits;
import dev.millrace.streams.runtime.commit.ProducerSession;
import dev.millrace.streams.runtime.commit.RepartitionPurge;
import dev.millrace.streams.runtime.commit.TransactionTimeout;
import dev.millrace.streams.runtime.task.LocalTables;
import dev.millrace.streams.runtime.task.TaskSlot;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Commits the work of one thread: flushes the stores, commits output and offsets, then writes checkpoints. The stream thread only, but for {@link #request} and {@link #isRequested}. */
final class Committer {
    private static final Logger LOG = LoggerFactory.getLogger(Committer.class);

    /** The longest interval with at-least-once if final results wait for the flush of a cache. */
    private static final long FINAL_RESULTS_INTERVAL_MS = 500;

    /** Readers see nothing of a commit within a step, so those are rare, and caches combine more changes. */
    private static final long WITHIN_STEP_INTERVAL_MS = 2_000;

    /** The longest interval with at-least-once between steps, since readers see output only after a commit. */
    private static final long BETWEEN_STEPS_INTERVAL_MS = 100;

    /** Chooses the interval of commits. */
    enum Pace {
        USUAL,
        WITHIN_STEP,
        BETWEEN_STEPS
    }

    private final Engine engine;
    private final Clock clock;
    private final Consumer<byte[], byte[]> consumer;
    private final TaskSlots tasks;
    private final LocalTables tables;
    private final RepartitionPurge purge;
    private final ThreadObserver observer;
    private final Runnable onProgress;
    private final long intervalMs;
    private final long flushMsMax;

    private final AtomicLong requests = new AtomicLong();

    /** The requests that came before the last commit. */
    private volatile long requestsServed;

    private Pace pace = Pace.USUAL;
    private long commits;
    private boolean flushing;
    private long startedAtMs;
    private long committedAtMs;
    private long sentBeforeFlush;
    private long putOffMs;

    Committer(
            Engine engine,
            Consumer<byte[], byte[]> consumer,
            Admin admin,
            TaskSlots tasks,
            LocalTables tables,
            ThreadObserver observer,
            Runnable onProgress) {
        this.engine = engine;
        this.clock = engine.clock;
        this.consumer = consumer;
        this.tasks = tasks;
        this.tables = tables;
        this.purge = new RepartitionPurge(
                engine.topics.repartitionTopics(),
                engine.settings.purgeIntervalMs(),
                records -> admin.deleteRecords(records).all());
        this.observer = observer;
        this.onProgress = onProgress;
        this.intervalMs = intervalMs(engine);
        this.flushMsMax = engine.clients.maxPollIntervalMs() / 2;
        this.committedAtMs = clock.nowMs();
    }

    private static long intervalMs(Engine engine) {
        boolean resultsWait = !engine.settings.exactlyOnce()
                && engine.topics instanceof InternalTopics own
                && own.plan().suppressesUntilWindowsClose();
        return Math.min(engine.settings.commitIntervalMs(), resultsWait ? FINAL_RESULTS_INTERVAL_MS : Long.MAX_VALUE);
    }

    void setPace(Pace next) {
        pace = next;
    }

    /** Returns the number of commits that were due and are done, including those without any work. */
    long commits() {
        return commits;
    }

    /** Flushes the stores without a commit. Returns false if the time was up: a commit then follows, and completes the flush. */
    boolean flushEarly(long timeMs) {
        startedAtMs = clock.nowMs();
        flushing = flushing || !flush(timeMs);
        return !flushing;
    }

    long untilDueMs() {
        long pacedMs = switch (pace) {
            case USUAL -> intervalMs;
            case WITHIN_STEP -> WITHIN_STEP_INTERVAL_MS;
            case BETWEEN_STEPS ->
                engine.settings.exactlyOnce() ? intervalMs : Math.min(intervalMs, BETWEEN_STEPS_INTERVAL_MS);
        };
        return Math.max(0, Math.max(pacedMs, putOffMs) - (clock.nowMs() - committedAtMs));
    }

    /** Returns whether a commit has begun to flush the stores. No record may be processed until it is done. */
    boolean isFlushing() {
        return flushing;
    }

    /** Makes a commit due. */
    void request() {
        requests.incrementAndGet();
    }

    /** Makes a commit due at the end of the input, which shows in the offsets. Commits within a backlog would only delay it. */
    void onIdle() {
        if (engine.awaitsEnd && hasFetchedAll()) {
            request();
        }
    }

    private boolean hasFetchedAll() {
        Set<TopicPartition> paused = consumer.paused();
        return consumer.assignment().stream()
                .allMatch(each ->
                        paused.contains(each) || consumer.currentLag(each).orElse(0) <= 0);
    }

    /** Returns whether no commit has followed the last request. */
    boolean isRequested() {
        return requests.get() != requestsServed;
    }

    /** Forgets a commit that has begun, after its tasks were dropped. */
    void reset() {
        flushing = false;
        putOffMs = 0;
    }

    /** Commits and writes all checkpoints, before tasks close. */
    void commitBeforeClosing(ProducerSession open) {
        startedAtMs = clock.nowMs();
        commit(open);
        tables.onCommit(open.delivered, true);
    }

    /** Commits if a commit is due. A flush that takes longer than the time continues with the next call. */
    void maybeCommit(ProducerSession open, long timeMs) {
        long nowMs = clock.nowMs();
        long requestsSeen = requests.get();
        boolean requested = requestsSeen != requestsServed
                || flushing
                || tables.memoryIsUsedUp()
                || new OrderedCommit(tasks.runningTasks())
                        .isUrgent(engine.state.budget().rowBytesPerThread())
                || tasks.commitRequested();
        if (engine.expectsEnd) {
            putOffMs = Math.max(putOffMs, FiniteCommits.delayMs(engine.settings, tasks.heldBytes()));
        }
        if (open.hasUncommitted()) {
            putOffMs = Math.min(putOffMs, TransactionTimeout.SPARE_MS / 4); // A transaction is open.
        }
        if (!requested && untilDueMs() > 0) {
            return;
        }
        if (!flushing) {
            startedAtMs = nowMs;
            sentBeforeFlush = open.uncommitted();
        }
        if (!flushing && !engine.paused.getAsBoolean()) {
            tasks.onWatermarks(engine.input);
        }
        flushing = !flush(timeMs);
        if (flushing) {
            return;
        }
        if (engine.expectsEnd) {
            putOffMs = FiniteCommits.pauseMs(engine.settings, open.uncommitted() - sentBeforeFlush);
        }
        try {
            commit(open);
            commits++;
            requestsServed = requestsSeen;
            tables.onCommit(open.delivered, false);
            if (purge.due(nowMs)) {
                purge.purge(nowMs, committed());
            }
        } catch (RebalanceInProgressException e) {
            // The next poll finishes the rebalance; until then the group accepts no offsets.
            LOG.debug("Commit put off", e);
        }
        committedAtMs = clock.nowMs(); // The tasks get the whole interval, however long a commit takes.
    }

    /** Flushes the stores. Operators downstream may be slow, so this can take several steps. */
    private boolean flush(long timeMs) {
        long deadlineMs = clock.nowMs() + timeMs;
        boolean done = true;
        for (StreamTask task : tasks.runningTasks()) {
            if (!task.flush(() -> clock.roughlyNowMs() >= deadlineMs)) {
                if (clock.roughlyNowMs() >= deadlineMs) {
                    return false;
                }
                done = false; // The task waits for calls. Meanwhile the others start theirs.
            }
        }
        return done;
    }

    /** Flushes in one go, and waits for open calls. Returns false if that would cost the thread its place in the group. */
    private boolean flushCompletely() {
        long deadlineMs = clock.nowMs() + flushMsMax;
        while (!flush(deadlineMs - clock.nowMs())) {
            long leftMs = deadlineMs - clock.nowMs();
            if (leftMs <= 0 || !tasks.hasOpenCalls()) {
                return false;
            }
            try {
                Thread.sleep(Math.min(leftMs, tasks.callWaitMs()));
            } catch (InterruptedException e) {
                throw new InterruptException(e);
            }
        }
        return true;
    }

    private void commit(ProducerSession open) {
        if (!flushCompletely()) {
            throw new DeliveryException(
                    "Results that had gathered could not all be processed in time",
                    new IllegalStateException("More than " + flushMsMax + " ms were needed"));
        }
        tasks.runningTasks().forEach(task -> task.graph().beforeCommit());
        tables.requireIntact();
        var ordered = new OrderedCommit(tasks.runningTasks());
        Map<TopicPartition, OffsetAndMetadata> moved = progress(false);
        if (moved.isEmpty() && !open.hasUncommitted() && !ordered.hasChanges()) {
            return;
        }
        // A timer moves no offset, but only with offsets does the broker refuse a thread that has lost its tasks.
        Map<TopicPartition, OffsetAndMetadata> offsets = moved.isEmpty() ? progress(true) : moved;
        if (engine.settings.exactlyOnce()) {
            open.commitTransaction(offsets, consumer.groupMetadata());
        } else {
            ordered.run(open::flush, () -> consumer.commitSync(offsets));
        }
        for (TaskSlot slot : tasks.running()) {
            for (TopicPartition partition : slot.partitions) {
                OffsetAndMetadata offset = offsets.get(partition);
                if (offset != null) {
                    slot.onCommitted(partition, offset);
                }
            }
        }
        onProgress.run();
        engine.counters().commits.increment();
        observer.onCommit(clock.nowMs() - startedAtMs);
    }

    /**
     * Returns the offsets that have moved since the last commit, or whose metadata has changed. For a partition without
     * waiting records that is the consumer's position, which includes transaction markers, so that no lag remains.
     */
    private Map<TopicPartition, OffsetAndMetadata> progress(boolean withUnmoved) {
        var offsets = new HashMap<TopicPartition, OffsetAndMetadata>();
        for (TaskSlot slot : tasks.running()) {
            StreamTask task = slot.task();
            LongFunction<String> metadataAt = task.graph().offsetMetadata();
            for (TopicPartition partition : slot.partitions) {
                Long committed = slot.committed.get(partition);
                String metadata = metadataAt.apply(task.partitionTimeMs(partition));
                boolean changed = committed == null
                        || committed != tasks.nextOffset(task, partition)
                        || !metadata.equals(slot.committedMetadata.get(partition));
                if ((withUnmoved || changed) && acceptsOffsets(partition.topic())) {
                    offsets.put(partition, new OffsetAndMetadata(tasks.nextOffset(task, partition), metadata));
                }
            }
        }
        return offsets;
    }

    /** Returns false for a deleted topic, whose offsets the clients would retry for a minute. The consumer knows the others without asking. */
    private boolean acceptsOffsets(String topic) {
        boolean exists = !consumer.partitionsFor(topic).isEmpty();
        if (!exists && engine.settings.exactlyOnce()) {
            // If the broker is wrong, output without its offsets would be written twice.
            throw new DeliveryException(
                    "Input topic '" + topic + "' is gone", new UnknownTopicOrPartitionException(topic));
        }
        return exists;
    }

    Map<TopicPartition, Long> committed() {
        var committed = new HashMap<TopicPartition, Long>();
        for (TaskSlot slot : tasks.running()) {
            committed.putAll(slot.committed);
        }
        return committed;
    }
}
