package dev.millrace.connect.task.sink;

import dev.millrace.connect.health.Vitals;
import dev.millrace.connect.position.SinkReceipts;
import dev.millrace.connect.task.ConnectorOrders;
import dev.millrace.connect.task.InputEnd;
import dev.millrace.connect.task.TaskClock;
import dev.millrace.connect.task.TopicsInUse;
import dev.millrace.connect.task.WorkerTask;
import dev.millrace.connect.task.convert.Converters;
import dev.millrace.connect.task.convert.Transformations;
import dev.millrace.connect.task.error.Failures;
import dev.millrace.connect.task.sink.SinkPolling.Outcome;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the loop of a sink task: consume, convert and transform, deliver to the connector, commit the offsets that the
 * connector confirms. The task's thread calls {@link #step} until the task ends; rebalance callbacks run within that call.
 *
 * <p>Offsets equal Kafka Connect's, with one exception: when all records are delivered, {@code preCommit} receives the
 * consumer's position instead of the last record's offset plus one. The two differ when a partition ends in transaction
 * markers, which would otherwise look like a permanent lag.
 */
public final class WorkerSinkTask implements WorkerTask, ConsumerRebalanceListener {

    private static final Logger LOG = LoggerFactory.getLogger(WorkerSinkTask.class);

    private final SinkTaskSettings settings;
    private final Consumer<byte[], byte[]> consumer;
    private final Transformations<SinkRecord> transformations;
    private final SinkPolling input;
    private final SinkDelivery delivery;
    private final SinkOffsets offsets;
    private final SinkLag lag;
    private final SinkTimes times;
    private final SinkReceipts receipts;
    private final SinkInstance instance;
    private final BadRecordSearch search;
    private final Vitals vitals;

    /** The end of the input up to which the connector has flushed; null if records have come since. */
    private @Nullable InputEnd flushed;

    private long nextCommitMs;
    private long lastCommitMs;
    private long commitRequests;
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
        this.input =
                new SinkPolling(settings, consumer, ports, transformations, converters, topicsInUse, clock, metrics);
        this.offsets = input.offsets;
        this.lag = new SinkLag(consumer, settings.counters(), input.buffers);
        this.times = new SinkTimes(input, ports.positions(), settings.counters());
        input.context.setLogPositions(times::logPositions);
        this.receipts = new SinkReceipts(ports.receipts());
        this.instance = new SinkInstance(settings, input.context);
        this.search = new BadRecordSearch(settings, instance, input.batch, offsets, clock);
        this.delivery = new SinkDelivery(settings, input, instance, search, clock);
        this.vitals = settings.counters().vitals();
    }

    /** Starts the connector's task and joins its consumer group. */
    public void start(long nowMs, Collection<String> topics) {
        startTask(nowMs);
        input.subscription.start(topics, this);
    }

    /** Starts the connector's task for {@code topics.regex}. */
    public void start(long nowMs, Pattern topics) {
        startTask(nowMs);
        input.subscription.start(topics, this, nowMs);
    }

    private void startTask(long nowMs) {
        instance.start();
        input.onStarted();
        consumer.metrics().forEach((name, metric) -> {
            // A consumer retries silently, so count its responses. Heartbeats keep them coming while it is idle.
            if (name.name().equals("response-total") && name.group().equals("consumer-metrics")) {
                vitals.watch(Vitals.SILENT_BROKERS, () -> ((Number) metric.metricValue()).longValue());
            }
        });
        nextCommitMs = nowMs + settings.commitIntervalMs();
        // The connector's orders outlast its tasks, so the requests so far were for earlier tasks.
        commitRequests = settings.counters().ledger().orders().commitRequests();
    }

    @Override
    public void wake() {
        consumer.wakeup();
    }

    /**
     * Abandons a task that did not stop in time: it commits no more offsets, and stops waiting for the broker. Its consumer stays a member of the group and keeps
     * its partitions from other instances. Any thread.
     */
    public void abandon() {
        offsets.abandon();
        consumer.wakeup();
    }

    @Override
    public long step(long nowMs, boolean pause) {
        input.rewind();
        if (pause != delivery.isPaused()) {
            changePaused(pause, nowMs);
        }
        boolean showsRecovery = !delivery.awaitsRetry() && vitals.takeEvidenceRequest() && offsets.areBehind();
        ConnectorOrders orders = settings.counters().ledger().orders();
        long requests = orders.commitRequests();
        // A flush would publish an unfinished step, or replace a table by only some of its new rows.
        boolean mayFlush = input.steps.step() == null && input.replaced.names().isEmpty();
        if (requests != commitRequests && orders.lastRequestFlushes() && isDelivering() && mayFlush) {
            delivery.flush();
        }
        if (input.context.takeCommitRequest() || nowMs >= nextCommitMs || showsRecovery || requests != commitRequests) {
            commitRequests = requests;
            commit(nowMs);
        }
        delivery.retry(nowMs);
        input.subscription.update(input.steps.hasTopics(), nowMs);
        boolean anythingCame = poll(nowMs);
        if (anythingCame) {
            receipts.onRecords(nowMs);
        }
        settings.counters().undelivered(input.batch.size());
        if (!input.context.wantsWholeTransactions() && isDelivering()) {
            delivery.completeWithoutStep(nowMs);
        }
        InputEnd end = orders.inputEnd();
        if (end != null && isDelivering() && input.steps.step() == null && !input.replaced.areUnderWay()) {
            approach(end, nowMs);
        }
        if (isDelivering() && input.steps.step() == null && receipts.needCommit(this::deliveredEnds, nowMs)) {
            commit(nowMs);
        }
        lag.update(nowMs, input.batch.size());
        times.update(nowMs);
        boolean settled = !anythingCame && !delivery.awaitsRetry() && !offsets.areUnderWay();
        if (settled && nowMs >= lastCommitMs + SinkPolling.POLL_MS_MAX && offsets.areBehind()) {
            // There is time to commit now, and an early commit leaves less to deliver again after a crash.
            commit(nowMs);
            settled = !offsets.areUnderWay();
        }
        settings.counters()
                .idle(settled && !offsets.areBehind() && !input.buffers.hasRecords() && !input.replaced.areUnderWay());
        if (settings.counters().idle() && settings.counters().lag() == 0) {
            vitals.onIdle(vitals.declaresOutage());
        } else {
            vitals.onBusy();
        }
        return 0;
    }

    private boolean isDelivering() {
        return !delivery.awaitsRetry() && !delivery.isPaused();
    }

    /** Returns whether any records have come. */
    private boolean poll(long nowMs) {
        long untilMs = Math.min(nextCommitMs, delivery.retryAtMs());
        Outcome outcome = input.poll(nowMs, untilMs, receipts.pollMsMax(nowMs), isDelivering());
        flushed = outcome == Outcome.RECORDS ? null : flushed;
        if ((outcome == Outcome.RECORDS || outcome == Outcome.EMPTY) && !delivery.awaitsRetry()) {
            delivery.deliver();
        }
        return outcome == Outcome.RECORDS || outcome == Outcome.HELD;
    }

    /** Reports how far the task has read. Once all tasks have reached the end of the input, flushes the connector and commits. */
    private void approach(InputEnd end, long nowMs) {
        notePositions(end);
        if (!end.equals(flushed) && end.isReached() && delivery.flush()) {
            flushed = end;
            commit(nowMs);
            notePositions(end);
        }
    }

    private void notePositions(InputEnd end) {
        input.rewind();
        Set<TopicPartition> held = consumer.paused();
        for (TopicPartition partition : offsets.partitions()) {
            end.onPosition(partition, offsets.position(partition, -1), held.contains(partition), end.equals(flushed));
        }
    }

    private void changePaused(boolean pause, long nowMs) {
        if (pause) {
            input.steps.abandon();
            commit(nowMs);
        }
        delivery.setPaused(pause);
    }

    private void commit(long nowMs) {
        lastCommitMs = nowMs;
        nextCommitMs = nowMs + settings.commitIntervalMs();
        input.corrections.onWritten(offsets.safe());
        Set<TopicPartition> partitions = offsets.partitions();
        Map<TopicPartition, OffsetAndMetadata> deliverable = delivery.deliverable(partitions);
        if (deliverable.isEmpty()) {
            return;
        }
        Map<TopicPartition, OffsetAndMetadata> safe;
        try {
            safe = instance.task().preCommit(deliverable);
        } catch (RuntimeException e) {
            Failures.throwIfOutOfMemory(e);
            input.steps.abandon();
            if (!search.start(e)) {
                settings.counters().waitAfter(Failures.problem(e));
                LOG.error("Offsets not committed, reading again from the last commit: task={}", settings.id(), e);
                offsets.safe().forEach(input::seek);
            }
            input.rewind();
            return;
        }
        input.rewind();
        settings.errors().awaitReports(); // Connectors also report bad records in preCommit.
        if (!delivery.awaitsRetry()
                && !input.steps.isRetrying()
                && offsets.advanceTo(safe == null || safe.isEmpty() ? deliverable : safe)) {
            vitals.onPassed();
        }
        if (safe == null || safe.isEmpty()) {
            offsets.keptByConnector(partitions);
        } else {
            offsets.commit(safe);
            receipts.onCommit(() -> writtenEnds(safe), nowMs);
        }
    }

    private Map<TopicPartition, Long> deliveredEnds() {
        return offsets.partitions().stream()
                .collect(Collectors.toMap(partition -> partition, partition -> offsets.position(partition, 0)));
    }

    /** The rows of a table that is being replaced count once readers see them. */
    private Map<TopicPartition, Long> writtenEnds(Map<TopicPartition, OffsetAndMetadata> confirmed) {
        Map<TopicPartition, Long> ends = new HashMap<>(offsets.safe());
        confirmed.forEach((partition, end) -> ends.replace(partition, end.offset()));
        ends.replaceAll((partition, end) -> input.replaced.names().contains(partition.topic()) ? 0 : end);
        return ends;
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        offsets.add(input.positions(partitions));
        flushed = null;
        input.pauses.assigned();
        lag.onAssigned();
        times.setAssigned(true);
        if (!partitions.isEmpty()) {
            input.steps.onRebalance();
            instance.task().open(partitions);
            input.rewind(); // Seek now: the consumer returns records right after this callback, within the same poll.
            input.reset.onOpened();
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
        input.steps.onRebalance();
        input.rewind();
        Map<TopicPartition, OffsetAndMetadata> safe = Map.of();
        try {
            Map<TopicPartition, OffsetAndMetadata> deliverable = delivery.deliverable(partitions);
            if (!deliverable.isEmpty()) {
                safe = instance.task().preCommit(deliverable);
            }
        } catch (RuntimeException e) {
            LOG.warn("Offsets not committed at the end: task={}", settings.id(), e);
        }
        try {
            instance.task().close(partitions);
            input.rewind();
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
            input.steps.onRebalance();
            instance.task().close(partitions);
        } finally {
            forget(partitions);
        }
    }

    private void forget(Collection<TopicPartition> partitions) {
        times.setAssigned(false);
        offsets.remove(partitions);
        input.batch.revoked(partitions);
        input.context.revoked(partitions);
        if (offsets.partitions().isEmpty()) {
            input.replaced.set(Set.of());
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
            input.close();
            transformations.close();
        }
    }
}
