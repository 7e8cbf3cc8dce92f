package dev.millrace.connect.task.sink;

import dev.millrace.connect.task.TaskClock;
import dev.millrace.connect.task.error.Failures;
import dev.millrace.connect.whole.Corrections;
import dev.millrace.connect.whole.OpenStep;
import dev.millrace.connect.whole.ReplacedTopics;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.RetriableException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes a sink task's batches to the connector, and delivers them again after a retriable failure. Task's thread only. */
final class SinkDelivery {
    private static final Logger LOG = LoggerFactory.getLogger(SinkDelivery.class);

    /** The wait before a batch is delivered again, if the connector sets none. */
    private static final long REDELIVERY_MS = 1_000;

    private static final String SEARCHING = "a bad record has to be found";

    private final SinkTaskSettings settings;
    private final SinkPolling input;
    private final SinkInstance instance;
    private final BadRecordSearch search;
    private final TaskClock clock;
    private @Nullable RetriableException retried;
    private long redeliverAtMs;
    private boolean paused;

    SinkDelivery(
            SinkTaskSettings settings,
            SinkPolling input,
            SinkInstance instance,
            BadRecordSearch search,
            TaskClock clock) {
        this.settings = settings;
        this.input = input;
        this.instance = instance;
        this.search = search;
        this.clock = clock;
    }

    boolean isPaused() {
        return paused;
    }

    void setPaused(boolean pause) {
        paused = pause;
        input.pauses.rest(paused || awaitsRetry());
    }

    boolean awaitsRetry() {
        return redeliverAtMs > 0;
    }

    long retryAtMs() {
        return awaitsRetry() ? redeliverAtMs : Long.MAX_VALUE;
    }

    /** Delivers a failed batch again if that is due, or goes on without a row that has been corrected. */
    void retry(long nowMs) {
        if (redeliverAtMs > 0 && nowMs >= redeliverAtMs) {
            failWithoutCorrection();
            deliver();
            input.rewind();
        }
        lookForCorrection(nowMs);
    }

    /** Fails the task if the input has ended and the target still refuses a row of the last position, since no correction can come. */
    private void failWithoutCorrection() {
        boolean inputHasEnded = settings.counters().ledger().orders().inputEnd() != null;
        if (inputHasEnded
                && retried != null
                && Problem.from(retried).code() == Code.BAD_ROW
                && input.steps.hasFailedAtNewest()) {
            throw instance.failure(retried);
        }
    }

    private void lookForCorrection(long nowMs) {
        boolean inputHasEnded = settings.counters().ledger().orders().inputEnd() != null;
        Corrections.State state = input.corrections.readOn(partition -> input.steps.searchEnd(partition, nowMs));
        if (state == Corrections.State.MISSING && inputHasEnded && retried != null) {
            throw instance.failure(retried);
        }
        if (state == Corrections.State.READING) {
            input.context.timeout(0);
        } else if (state == Corrections.State.FOUND) {
            // Close and reopen the partitions, so that the connector drops the records that it holds.
            Set<TopicPartition> partitions = input.offsets.partitions();
            Map<TopicPartition, OffsetAndMetadata> written = instance.task().preCommit(deliverable(partitions));
            instance.task().close(partitions);
            input.steps.abandon();
            if (written == null || written.isEmpty()) {
                input.offsets.safe().forEach(input::seek);
            } else {
                written.forEach((partition, next) -> input.seek(partition, next.offset()));
            }
            instance.task().open(partitions);
            input.rewind();
            redeliverAtMs = 0;
            input.pauses.rest(paused);
        }
    }

    void deliver() {
        settings.errors().awaitReports(); // Await dead letters: put may store offsets past them.
        long waitMs = 0;
        boolean wasRetrying = redeliverAtMs > 0 || input.steps.isRetrying();
        try {
            if (input.steps.step() != null) {
                putStep();
            } else if (search.hasWork()) {
                waitMs = search.writeHalf();
            } else {
                put();
            }
        } catch (RetriableException e) {
            Failures.throwIfOutOfMemory(e);
            retried = e;
            waitMs = Math.max(input.context.takeTimeout(REDELIVERY_MS), input.steps.onFailure(clock.nowMs()));
            LOG.warn("Put will be tried again in {} ms: task={} error={}", waitMs, settings.id(), e.toString());
            settings.counters().waitAfter(Failures.problem(e));
            redeliverIn(waitMs);
            return;
        }
        if (input.batch.size() > 0) {
            redeliverIn(waitMs);
            return;
        }
        input.offsets.deliver();
        input.corrections.onAccepted();
        if (redeliverAtMs > 0) {
            redeliverAtMs = 0;
            input.pauses.rest(paused);
        }
        if (wasRetrying && !input.steps.isRetrying()) {
            settings.counters().vitals().onPassed();
        }
    }

    /** Delivers a batch of the open step. If a bad record has to be found, it splits the step, since the search writes parts of batches. */
    private void putStep() {
        for (OpenStep step = input.steps.step(); step != null; ) {
            input.context.setBatch(step, input.steps.completed());
            try {
                if (search.hasWork()) {
                    step.split(SEARCHING);
                } else {
                    instance.task().put(input.batch.toPut(step));
                    settings.errors().throwIfRefused();
                }
            } catch (RetriableException e) {
                throw e;
            } catch (RuntimeException e) {
                if (!instance.mayBlameRecord(e)) {
                    throw instance.failure(e);
                }
                step.split(SEARCHING);
            } finally {
                input.context.setBatch(null, Set.of());
            }
            boolean repeats = input.steps.onWritten(step, clock.nowMs());
            input.rewind();
            step = repeats ? input.steps.step() : null;
        }
        input.batch.onAllAccepted();
    }

    private void put() {
        try {
            instance.task().put(input.batch.toPut(null));
            settings.errors().throwIfRefused();
        } catch (RetriableException e) {
            throw e;
        } catch (Exception e) {
            if (!search.start(e)) {
                throw instance.failure(e);
            }
            return;
        }
        input.batch.onAllAccepted();
    }

    /** For a connector without steps: signals by an empty batch that replaced topics are complete, once it has got all their records. */
    void completeWithoutStep(long nowMs) {
        ReplacedTopics.Complete complete = input.replaced.complete(nowMs);
        if (complete.topics().isEmpty()) {
            return;
        }
        input.rewind();
        if (input.offsets.partitions().stream()
                        .allMatch(each -> input.offsets.position(each, 0)
                                >= complete.ends().getOrDefault(each, 0L))
                && input.hasAll(complete.topics()::contains)) {
            input.context.setBatch(null, complete.topics());
            deliver();
            input.context.setBatch(null, Set.of());
            input.replaced.onCompleted(redeliverAtMs == 0 ? complete.topics() : Set.of());
        }
    }

    /** Returns false if the flush has to be repeated. */
    boolean flush() {
        Map<TopicPartition, OffsetAndMetadata> deliverable = deliverable(input.offsets.partitions());
        try {
            if (!deliverable.isEmpty()) {
                instance.task().flush(deliverable);
            }
            settings.counters().vitals().onPassed();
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
            input.rewind();
        }
        return false;
    }

    private void redeliverIn(long waitMs) {
        redeliverAtMs = clock.nowMs() + waitMs;
        input.pauses.rest(true);
    }

    /** Returns the offsets to offer the connector for a commit: none within an open step. The map is a copy, since connectors change it. */
    Map<TopicPartition, OffsetAndMetadata> deliverable(Collection<TopicPartition> partitions) {
        if (redeliverAtMs == 0) {
            input.offsets.moveToPositions(partitions);
        }
        settings.errors().awaitReports();
        Map<TopicPartition, OffsetAndMetadata> delivered = input.offsets.delivered(partitions);
        input.steps.starts().forEach((partition, start) -> delivered.replace(partition, new OffsetAndMetadata(start)));
        return delivered;
    }
}
