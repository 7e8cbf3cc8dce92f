package dev.millrace.connect.task;

import dev.millrace.connect.health.Vitals;
import dev.millrace.connect.whole.Corrections;
import dev.millrace.connect.whole.HeldMemory;
import dev.millrace.connect.whole.OpenStep;
import dev.millrace.connect.whole.ReplacedTopics;
import dev.millrace.connect.whole.SinkSteps;
import dev.millrace.connect.whole.WholeTransactions;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a sink task step by step: consume, convert and transform, deliver to the connector, commit the offsets that the
 * connector confirms. The task's thread calls {@link #step} until the task ends; rebalance callbacks run within a step.
 *
 * <p>Offsets equal Kafka Connect's, with one exception: when all records are delivered, {@code preCommit} receives the
 * consumer's position instead of the last record's offset plus one. The two differ when a partition ends in transaction
 * markers, which would otherwise look like a permanent lag.
 */
public final class WorkerSinkTask implements WorkerTask, ConsumerRebalanceListener, SinkSteps.Host {

    private static final Logger LOG = LoggerFactory.getLogger(WorkerSinkTask.class);

    /** Limits how long a request of the connector or the user goes unnoticed. */
    private static final long POLL_MS_MAX = 500;

    /** The same near the end of the input. Waking the consumer instead could break off a commit or a rebalance. */
    private static final long POLL_NEAR_END_MS_MAX = 20;

    /** The wait before a batch is delivered again, if the connector sets none. */
    private static final long REDELIVERY_MS = 1_000;

    private final SinkTaskSettings settings;
    private final Consumer<byte[], byte[]> consumer;
    private final Transformations<SinkRecord> transformations;
    private final TaskClock clock;
    private final PausedPartitions pauses;
    private final WholeTransactions whole;
    private final SinkSteps steps;
    private final SinkOffsets offsets;
    private final SinkOffsetReset reset;
    private final SinkLag lag;
    private final SinkContext context;
    private final SinkInstance instance;
    private final SinkBatch batch;
    private final BadRecordSearch search;
    private final Vitals vitals;
    private final SinkSubscription subscription;
    private final ReplacedTopics replaced;

    /** The end of the input for which the connector has flushed all records that it has. */
    private @Nullable InputEnd flushed;

    private @Nullable RetriableException retried;
    private long redeliverAtMs;
    private long nextCommitMs;
    private long lastCommitMs;
    private long commitRequests;
    private boolean paused;
    private boolean stopped;

    public WorkerSinkTask(
            SinkTaskSettings settings,
            Consumer<byte[], byte[]> consumer,
            SinkPorts ports,
            Transformations<SinkRecord> transformations,
            Converters converters,
            TopicsInUse topicsInUse,
            TaskClock clock,
            PluginMetrics metrics) {
        this.settings = settings;
        this.consumer = consumer;
        this.transformations = transformations;
        this.clock = clock;
        this.pauses = new PausedPartitions(consumer);
        this.whole = new WholeTransactions(new SinkInput(consumer, pauses, ports), HeldMemory.HEAP);
        this.subscription =
                new SinkSubscription(consumer, ports.sole(), settings.recovery().replayTopic());
        this.replaced = new ReplacedTopics(ports.writers());
        this.steps = new SinkSteps(whole, ports.positions(), replaced, ports.stepScratch(), this);
        var filter = new Transformations<>(
                transformations.links().subList(0, ports.filter().size()));
        var deletes = new FilteredDeletes(ports, record -> filter.apply(converters.fromBroker(record)), clock);
        DeadOffsets dead = new DeadOffsets();
        this.offsets = new SinkOffsets(
                settings.id(), consumer, dead, settings.counters().ledger(), whole, deletes);
        this.reset = new SinkOffsetReset(consumer, offsets, settings.offsetReset(), clock);
        this.lag = new SinkLag(consumer, settings.counters(), whole);
        this.context = new SinkContext(
                settings.config(),
                consumer,
                pauses,
                settings.reportsErrants() ? new ErrantRecordReporting(settings, converters) : null,
                metrics,
                settings.topicIds(),
                whole,
                topics -> ports.positions() != null && replace(topics));
        this.instance = new SinkInstance(settings, context);
        this.batch =
                new SinkBatch(settings, transformations, converters, topicsInUse, dead, offsets, whole.corrections());
        this.search = new BadRecordSearch(settings, instance, batch, offsets, clock);
        this.vitals = settings.counters().vitals();
    }

    /** Starts the connector's task and joins its consumer group. */
    public void start(long nowMs, Collection<String> topics) {
        startTask(nowMs);
        subscription.start(topics, this);
    }

    /** Starts the connector's task for {@code topics.regex}. */
    public void start(long nowMs, Pattern topics) {
        startTask(nowMs);
        subscription.start(topics, this, nowMs);
    }

    private void startTask(long nowMs) {
        instance.start();
        consumer.metrics().forEach((name, metric) -> {
            // A consumer retries silently. Its heartbeats are answered also while it fetches nothing.
            if (name.name().equals("response-total") && name.group().equals("consumer-metrics")) {
                vitals.watch(Vitals.SILENT_BROKERS, () -> ((Number) metric.metricValue()).longValue());
            }
        });
        nextCommitMs = nowMs + settings.commitIntervalMs();
    }

    @Override
    public void wake() {
        consumer.wakeup();
    }

    /**
     * Abandons a task that did not stop in time: its offsets are committed no more, and waits for the broker end. Its
     * consumer stays a member of the group and keeps its partitions from other instances. Any thread.
     */
    public void abandon() {
        offsets.abandon();
        consumer.wakeup();
    }

    @Override
    public long step(long nowMs, boolean pause) {
        rewind();
        if (pause != paused) {
            changePaused(pause, nowMs);
        }
        boolean showsRecovery = redeliverAtMs == 0 && vitals.takeEvidenceRequest() && offsets.areBehind();
        long requests = settings.counters().ledger().orders().commitRequests();
        if (context.takeCommitRequest() || nowMs >= nextCommitMs || showsRecovery || requests != commitRequests) {
            commitRequests = requests;
            commit(nowMs);
        }
        if (redeliverAtMs > 0 && nowMs >= redeliverAtMs) {
            failWithoutCorrection();
            deliver();
            rewind();
        }
        lookForCorrection();
        subscription.update(steps.hasTopics(), nowMs);
        boolean anythingCame = poll(nowMs);
        settings.counters().undelivered(batch.records().size());
        if (!context.wantsWholeTransactions() && redeliverAtMs == 0 && !paused) {
            completeWithoutStep(nowMs);
        }
        InputEnd end = settings.counters().ledger().orders().inputEnd();
        if (end != null && redeliverAtMs == 0 && !paused && steps.step() == null && !replaced.areUnderWay()) {
            approach(end, nowMs);
        }
        lag.update(nowMs, batch.records().size());
        boolean settled = !anythingCame && redeliverAtMs == 0 && !offsets.areUnderWay();
        if (settled && nowMs >= lastCommitMs + POLL_MS_MAX && offsets.areBehind()) {
            // There is time to commit now, and an early commit leaves less to deliver again after a crash.
            commit(nowMs);
            settled = !offsets.areUnderWay();
        }
        settings.counters().idle(settled && !offsets.areBehind() && !whole.isHolding() && !replaced.areUnderWay());
        if (settings.counters().idle() && settings.counters().lag() == 0) {
            vitals.onIdle(vitals.declaresOutage());
        } else {
            vitals.onBusy();
        }
        return 0;
    }

    private boolean replace(Set<String> topics) {
        // The source of a trimmed copy waits for its sink, so that sink can't wait for the source.
        boolean wouldBlock = context.wantsWholeTransactions()
                && settings.counters().ledger().orders().lossRefusal() != null;
        boolean isPossible = !wouldBlock && (subscription.isSole() || subscription.canBecomeSole());
        steps.replace(isPossible ? topics : Set.of());
        return isPossible;
    }

    /** Completes replaced topics by an empty batch, once the connector has their records. */
    private void completeWithoutStep(long nowMs) {
        ReplacedTopics.Complete complete = replaced.complete(nowMs);
        if (complete.topics().isEmpty()) {
            return;
        }
        rewind();
        if (offsets.partitions().stream()
                        .allMatch(each ->
                                offsets.position(each, 0) >= complete.ends().getOrDefault(each, 0L))
                && hasAll(complete.topics()::contains)) {
            context.setBatch(null, complete.topics());
            deliver();
            context.setBatch(null, Set.of());
            replaced.onCompleted(redeliverAtMs == 0 ? complete.topics() : Set.of());
        }
    }

    @Override
    public boolean hasAll(Predicate<String> topics) {
        return subscription.hasAll(topics, clock.nowMs());
    }

    @Override
    public void hold(Set<TopicPartition> partitions) {
        pauses.hold(partitions);
    }

    /** Ends a finite run whose last position has a row that the target refuses. */
    private void failWithoutCorrection() {
        boolean inputHasEnded = settings.counters().ledger().orders().inputEnd() != null;
        if (inputHasEnded
                && retried != null
                && Problem.from(retried).code() == Code.BAD_ROW
                && steps.hasFailedAtNewest()) {
            throw instance.failure(retried);
        }
    }

    private void lookForCorrection() {
        boolean inputHasEnded = settings.counters().ledger().orders().inputEnd() != null;
        Corrections.State state = whole.corrections().step();
        if (state == Corrections.State.MISSING && inputHasEnded && retried != null) {
            throw instance.failure(retried);
        }
        if (state == Corrections.State.READING) {
            context.timeout(0);
        } else if (state == Corrections.State.FOUND) {
            // The connector drops the records that it holds when it closes their partitions.
            Set<TopicPartition> partitions = offsets.partitions();
            Map<TopicPartition, OffsetAndMetadata> written = instance.task().preCommit(deliverable(partitions));
            instance.task().close(partitions);
            steps.abandon();
            written.forEach((partition, next) -> seek(partition, next.offset()));
            instance.task().open(partitions);
            rewind();
            redeliverAtMs = 0;
            pauses.rest(paused);
        }
    }

    private boolean poll(long nowMs) {
        long untilMs = redeliverAtMs == 0 ? nextCommitMs : Math.min(nextCommitMs, redeliverAtMs);
        long timeoutMs = context.takeTimeout(untilMs - nowMs);
        long pollMsMax = settings.counters().ledger().orders().isEndExpected() ? POLL_NEAR_END_MS_MAX : POLL_MS_MAX;
        boolean gathers = context.wantsWholeTransactions() && !paused && redeliverAtMs == 0;
        boolean hasMore = gathers && steps.hasMore();
        long waitMs = Math.max(0, Math.min(timeoutMs, pollMsMax));
        ConsumerRecords<byte[], byte[]> polled;
        try {
            polled = hasMore
                    ? ConsumerRecords.empty()
                    : fetch(Duration.ofMillis(gathers ? steps.awaitPosition(waitMs) : waitMs));
        } catch (WakeupException e) {
            LOG.trace("Woken: task={}", settings.id());
            return false;
        }
        if (!replaced.names().isEmpty() && subscription.canBecomeSole() && !hasMore) {
            whole.unread(polled);
            return true;
        }
        ConsumerRecords<byte[], byte[]> records = gathers ? steps.next(polled, nowMs) : polled;
        if (records == null) {
            // An empty batch would tell the connector that the load has ended.
            context.timeout(timeoutMs);
            return true;
        }
        if (!records.isEmpty()) {
            flushed = null;
            settings.counters().undelivered(batch.records().size() + records.count());
        }
        try {
            for (TopicPartition partition : records.partitions()) {
                List<ConsumerRecord<byte[], byte[]>> consumed = records.records(partition);
                offsets.read(consumed.get(consumed.size() - 1));
                batch.add(partition, consumed);
            }
        } catch (TaskStoppingException e) {
            offsets.unread(records);
            steps.abandon();
            batch.records().clear();
            return false;
        }
        settings.counters().in(records.count());
        if (redeliverAtMs == 0) {
            deliver(); // Empty batches are delivered too: connectors do timed work in put.
        }
        return !records.isEmpty();
    }

    private ConsumerRecords<byte[], byte[]> fetch(Duration timeout) {
        try {
            return consumer.poll(timeout);
        } catch (OffsetOutOfRangeException e) {
            try {
                // The policy applies to the first offset that the connector lacks.
                if (e.partitions().stream().anyMatch(steps.starts()::containsKey)) {
                    steps.abandon();
                } else if (e.partitions().stream().noneMatch(whole::unread)) {
                    reset.apply(e);
                }
            } catch (TimeoutException again) {
                LOG.warn("The log's offsets are not known yet: task={} partitions={}", settings.id(), e.partitions());
            }
            return ConsumerRecords.empty();
        }
    }

    private void deliver() {
        settings.errors().awaitReports(); // A connector that stores its own offsets commits them in put.
        long waitMs = 0;
        boolean wasRetrying = redeliverAtMs > 0 || steps.isRetrying();
        try {
            if (steps.step() != null) {
                putStep();
            } else if (search.hasWork()) {
                waitMs = search.step();
            } else {
                put();
            }
        } catch (RetriableException e) {
            Failures.throwIfOutOfMemory(e);
            retried = e;
            waitMs = Math.max(context.takeTimeout(REDELIVERY_MS), steps.onFailure(clock.nowMs()));
            LOG.warn("Put will be tried again in {} ms: task={} error={}", waitMs, settings.id(), e.toString());
            settings.counters().waitAfter(Failures.problem(e));
            redeliverIn(waitMs);
            return;
        }
        if (!batch.records().isEmpty()) {
            redeliverIn(waitMs);
            return;
        }
        offsets.deliver();
        whole.corrections().onAccepted();
        if (redeliverAtMs > 0) {
            redeliverAtMs = 0;
            pauses.rest(paused);
        }
        if (wasRetrying && !steps.isRetrying()) {
            vitals.onPassed();
        }
    }

    /** The search for a bad record writes parts of batches, so it works outside steps. */
    private void putStep() {
        for (OpenStep step = steps.step(); step != null; ) {
            context.setBatch(step, steps.completed());
            try {
                if (search.hasWork()) {
                    step.split("a bad record has to be found");
                } else {
                    instance.task().put(batch.toPut(step));
                    settings.errors().throwIfRefused();
                }
            } catch (RetriableException e) {
                throw e;
            } catch (RuntimeException e) {
                if (!instance.mayBlameRecord(e)) {
                    throw instance.failure(e);
                }
                step.split("a bad record has to be found");
            } finally {
                context.setBatch(null, Set.of());
            }
            boolean repeats = steps.onWritten(step, clock.nowMs());
            rewind();
            step = repeats ? steps.step() : null;
        }
        batch.onAccepted(batch.records());
        batch.records().clear();
    }

    private void put() {
        try {
            instance.task().put(batch.toPut(null));
            settings.errors().throwIfRefused();
        } catch (RetriableException e) {
            throw e;
        } catch (Exception e) {
            if (!search.start(e)) {
                throw instance.failure(e);
            }
            return;
        }
        batch.onAccepted(batch.records());
        batch.records().clear();
    }

    /** Has the connector finish its output and commits, as soon as all its tasks have read their input. */
    private void approach(InputEnd end, long nowMs) {
        notePositions(end);
        if (!end.equals(flushed) && end.isReached() && flush()) {
            flushed = end;
            commit(nowMs);
            notePositions(end);
        }
    }

    private void notePositions(InputEnd end) {
        rewind();
        Set<TopicPartition> held = consumer.paused();
        for (TopicPartition partition : offsets.partitions()) {
            end.onPosition(partition, offsets.position(partition, -1), held.contains(partition), end.equals(flushed));
        }
    }

    /** Returns false if the flush has to be repeated. */
    private boolean flush() {
        Map<TopicPartition, OffsetAndMetadata> deliverable = deliverable(offsets.partitions());
        try {
            if (!deliverable.isEmpty()) {
                instance.task().flush(deliverable);
            }
            vitals.onPassed();
            return true;
        } catch (RetriableException e) {
            Failures.throwIfOutOfMemory(e);
            retried = e;
            LOG.warn("Flush will be tried again: task={} error={}", settings.id(), e.toString());
            settings.counters().waitAfter(Failures.problem(e));
        } catch (RuntimeException e) {
            if (!search.start(e)) {
                throw instance.failure(e);
            }
        } finally {
            rewind();
        }
        return false;
    }

    private void redeliverIn(long waitMs) {
        redeliverAtMs = clock.nowMs() + waitMs;
        pauses.rest(true);
    }

    private void changePaused(boolean pause, long nowMs) {
        paused = pause;
        if (pause) {
            steps.abandon();
            commit(nowMs);
        }
        pauses.rest(paused || redeliverAtMs > 0);
    }

    /**
     * Seeks to the offsets that the connector has requested. Call it before the next read or commit. A connector may also
     * request offsets in its start, before it has partitions.
     */
    private void rewind() {
        Set<TopicPartition> assigned = offsets.partitions();
        if (!assigned.isEmpty()) {
            context.takeRewinds().forEach((partition, offset) -> {
                if (assigned.contains(partition)) {
                    steps.beforeSeek();
                    seek(partition, offset);
                } else {
                    LOG.warn("Not assigned, so not moved: task={} partition={}", settings.id(), partition);
                }
            });
        }
    }

    @Override
    public void seek(TopicPartition partition, long offset) {
        offsets.seek(partition, offset);
        reset.onSeek(partition, offset);
        batch.drop(partition);
    }

    private void commit(long nowMs) {
        lastCommitMs = nowMs;
        nextCommitMs = nowMs + settings.commitIntervalMs();
        whole.corrections().onWritten(offsets.safe());
        Set<TopicPartition> partitions = offsets.partitions();
        Map<TopicPartition, OffsetAndMetadata> deliverable = deliverable(partitions);
        if (deliverable.isEmpty()) {
            return;
        }
        Map<TopicPartition, OffsetAndMetadata> safe;
        try {
            safe = instance.task().preCommit(deliverable);
        } catch (RuntimeException e) {
            Failures.throwIfOutOfMemory(e);
            steps.abandon();
            if (!search.start(e)) {
                settings.counters().waitAfter(Failures.problem(e));
                LOG.error("Offsets not committed, reading again from the last commit: task={}", settings.id(), e);
                offsets.safe().forEach(this::seek);
            }
            rewind();
            return;
        }
        rewind();
        settings.errors().awaitReports(); // Connectors also report records while they flush.
        // A connector that accepts a record may only hold it.
        if (redeliverAtMs == 0
                && !steps.isRetrying()
                && offsets.advanceTo(safe == null || safe.isEmpty() ? deliverable : safe)) {
            vitals.onPassed();
        }
        if (safe == null || safe.isEmpty()) {
            offsets.keptByConnector(partitions);
        } else {
            offsets.commit(safe);
        }
    }

    /** Returns a copy, since connectors change it. */
    private Map<TopicPartition, OffsetAndMetadata> deliverable(Collection<TopicPartition> partitions) {
        if (redeliverAtMs == 0) {
            offsets.moveToPositions(partitions);
        }
        settings.errors().awaitReports();
        Map<TopicPartition, OffsetAndMetadata> delivered = offsets.delivered(partitions);
        steps.starts().forEach((partition, start) -> delivered.replace(partition, new OffsetAndMetadata(start)));
        return delivered;
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        offsets.add(positions(partitions));
        flushed = null;
        pauses.assigned();
        lag.onAssigned();
        if (!partitions.isEmpty()) {
            steps.onRebalance();
            instance.task().open(partitions);
            rewind(); // The consumer returns records right after this callback, within the same poll.
            reset.onOpened();
        }
    }

    private Map<TopicPartition, Long> positions(Collection<TopicPartition> partitions) {
        while (true) {
            try {
                offsets.restore(partitions, settings.recovery().replayTopic());
                return partitions.stream().collect(Collectors.toMap(partition -> partition, reset::position));
            } catch (TimeoutException e) {
                LOG.warn("The group's offsets are not known yet: task={} partitions={}", settings.id(), partitions);
            }
        }
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        if (!partitions.isEmpty() && !stopped) {
            commitAndRelease(partitions);
        }
    }

    @Override
    public void onPartitionsLost(Collection<TopicPartition> partitions) {
        if (!partitions.isEmpty() && !stopped) {
            release(partitions); // Another member has the partitions, so there is nothing to commit.
        }
    }

    /**
     * Closes the partitions, then commits their offsets: connectors may write remaining records in close, and that may
     * fail.
     */
    private void commitAndRelease(Collection<TopicPartition> partitions) {
        steps.abandon();
        rewind();
        Map<TopicPartition, OffsetAndMetadata> safe = Map.of();
        try {
            Map<TopicPartition, OffsetAndMetadata> deliverable = deliverable(partitions);
            if (!deliverable.isEmpty()) {
                safe = instance.task().preCommit(deliverable);
            }
        } catch (RuntimeException e) {
            LOG.warn("Offsets not committed at the end: task={}", settings.id(), e);
        }
        try {
            instance.task().close(partitions);
            rewind();
            if (safe != null && !safe.isEmpty()) {
                settings.errors().awaitReports();
                offsets.commitNow(safe);
            }
        } finally {
            forget(partitions);
        }
    }

    private void release(Collection<TopicPartition> partitions) {
        try {
            steps.abandon();
            instance.task().close(partitions);
        } finally {
            forget(partitions);
        }
    }

    private void forget(Collection<TopicPartition> partitions) {
        offsets.remove(partitions);
        batch.revoked(partitions);
        context.revoked(partitions);
        if (offsets.partitions().isEmpty()) {
            replaced.set(Set.of());
        }
    }

    @Override
    public void close(boolean failed) {
        Set<TopicPartition> partitions = offsets.partitions();
        try {
            if (failed && !partitions.isEmpty()) {
                release(partitions);
            } else if (!partitions.isEmpty()) {
                commitAndRelease(partitions);
            }
        } finally {
            stopTask();
        }
    }

    private void stopTask() {
        stopped = true;
        try {
            instance.task().stop();
        } finally {
            consumer.close();
            transformations.close();
        }
    }
}
