package dev.millrace.connect.task.sink;

import dev.millrace.connect.task.Stage;
import dev.millrace.connect.task.TaskClock;
import dev.millrace.connect.task.convert.ConsumedRecord;
import dev.millrace.connect.task.error.FailedRecord;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the record that fails a sink's writes, by halving. Records stay in order, and a dead letter is acknowledged before any later record is written, since a
 * connector that stores its own offsets never comes back to it. Task's thread only.
 *
 * <p>So a later record can't be used to test whether the target is down. An outage that {@link dev.millrace.connect.task.Outages} does not recognize would make
 * dead letters of all records. To limit that, after some dead letters in a row, the next record is retried until it is written.
 */
final class BadRecordSearch {

    private static final Logger LOG = LoggerFactory.getLogger(BadRecordSearch.class);
    private static final long OUTAGE_RETRY_MS = 5_000;
    private static final long CONFIRM_TIMEOUT_MS = 30_000;
    private static final long CONFIRM_POLL_MS = 50;

    private final SinkTaskSettings settings;
    private final SinkInstance instance;
    private final SinkBatch batch;
    private final SinkOffsets offsets;
    private final TaskClock clock;

    /** The offsets after the records that are written or given up. A connector may go back and skip those, which must not count as a successful write. */
    private final Map<TopicPartition, Long> finished = new HashMap<>();

    /** The bad record is among this many next records. */
    private long suspects;

    private int consecutive;
    private @Nullable Exception cause;

    BadRecordSearch(
            SinkTaskSettings settings, SinkInstance instance, SinkBatch batch, SinkOffsets offsets, TaskClock clock) {
        this.settings = settings;
        this.instance = instance;
        this.batch = batch;
        this.offsets = offsets;
        this.clock = clock;
    }

    /** Starts a search after a failed write. Returns false if no record can be at fault. */
    boolean start(Exception error) {
        boolean buffers = settings.recovery().buffers();
        long candidates = buffers ? offsets.unconfirmed() : batch.records().size();
        if (candidates == 0 || !instance.mayBlameRecord(error)) {
            return false;
        }
        settings.errors().throwIfRefused();
        LOG.warn(
                "Write failed, searching for the bad record: task={} records={} error={}",
                settings.id(),
                candidates,
                error.getClass().getName());
        suspects = candidates;
        cause = error;
        finished.clear();
        if (buffers) {
            batch.records().clear();
            offsets.safe().forEach(offsets::seek);
        }
        offsets.delivered(offsets.partitions()).forEach((partition, end) -> finished.put(partition, end.offset()));
        instance.replace(offsets.partitions());
        return true;
    }

    boolean hasWork() {
        return suspects > 0 && !batch.records().isEmpty();
    }

    /**
     * Writes half of the suspects, and returns the milliseconds to wait before the next call.
     *
     * @throws RetriableException when the connector asks for the same records again
     */
    long writeHalf() {
        List<ConsumedRecord> part =
                batch.records().subList(0, (int) Math.min(batch.records().size(), (suspects + 1) / 2));
        Map<TopicPartition, OffsetAndMetadata> ends = new HashMap<>();
        part.forEach(record -> ends.put(record.readFrom(), new OffsetAndMetadata(record.originalKafkaOffset() + 1)));
        boolean confirmed;
        try {
            instance.task().put(new ArrayList<>(part));
            confirmed = !settings.recovery().buffers() || awaitConfirmation(ends);
        } catch (RetriableException e) {
            throw e;
        } catch (Exception e) {
            return failed(part, ends, e);
        }
        if (!confirmed) {
            throw instance.failure(new ConnectException(
                    cause
                            + "; the bad record cannot be found, because the connector does not confirm writes in preCommit",
                    cause));
        }
        long fresh = part.stream()
                .filter(record -> record.originalKafkaOffset() >= finished.getOrDefault(record.readFrom(), 0L))
                .count();
        if (fresh > 0) {
            suspects -= fresh;
            consecutive = 0;
        }
        batch.onAccepted(part);
        finish(part, ends);
        return 0;
    }

    private boolean awaitConfirmation(Map<TopicPartition, OffsetAndMetadata> ends) {
        long deadlineMs = clock.nowMs() + CONFIRM_TIMEOUT_MS;
        Map<TopicPartition, OffsetAndMetadata> open = new HashMap<>(ends);
        while (clock.nowMs() < deadlineMs) {
            Map<TopicPartition, OffsetAndMetadata> offered = offsets.delivered(offsets.partitions());
            offered.putAll(ends);
            Map<TopicPartition, OffsetAndMetadata> safe = instance.task().preCommit(offered);
            instance.task().put(new ArrayList<>()); // Some connectors throw the error of a write in the next put.
            if (safe != null) {
                safe.forEach((partition, upTo) ->
                        open.computeIfPresent(partition, (p, end) -> upTo.offset() >= end.offset() ? null : end));
            }
            if (open.isEmpty()) {
                return true;
            }
            if (!clock.pause(CONFIRM_POLL_MS)) {
                throw new RetriableException("The task stops");
            }
        }
        return false;
    }

    private long failed(List<ConsumedRecord> part, Map<TopicPartition, OffsetAndMetadata> ends, Exception error) {
        if (!instance.mayBlameRecord(error)) {
            throw instance.failure(error);
        }
        instance.replace(offsets.partitions()); // In an outage this often fails, so no record is blamed.
        suspects = part.size();
        if (part.size() > 1) {
            return 0;
        }
        if (consecutive >= settings.recovery().consecutiveMax()) {
            Problem message = Code.UNREACHABLE.of(
                    "{} records in a row have failed, so the task waits for its target. If the records are at fault, raise"
                            + " {errors.deadletterqueue.put.consecutive.max}. Last error: {}",
                    consecutive + 1,
                    error);
            LOG.warn("Write will be tried again: task={} error={}", settings.id(), message);
            settings.counters().waitAfter(message);
            return OUTAGE_RETRY_MS;
        }
        ConsumedRecord bad = part.get(0);
        settings.errors()
                .giveUp(new FailedRecord(
                        settings.id(), Stage.TASK_PUT, instance.task().getClass(), error, bad.consumed(), null));
        batch.noteGivenUp(bad.position());
        consecutive++; // One suspect remains, so the search goes on until a record is written.
        finish(part, ends);
        return 0;
    }

    private void finish(List<ConsumedRecord> part, Map<TopicPartition, OffsetAndMetadata> ends) {
        settings.errors().awaitReports();
        part.clear();
        ends.forEach((partition, end) -> finished.merge(partition, end.offset(), Math::max));
        offsets.confirm(ends);
    }
}
