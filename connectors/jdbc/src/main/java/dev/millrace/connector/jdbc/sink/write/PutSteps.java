package dev.millrace.connector.jdbc.sink.write;

import dev.millrace.connector.jdbc.sink.offset.Progress;
import dev.millrace.connector.jdbc.sink.row.AlterationException;
import dev.millrace.connector.jdbc.sink.row.RowException;
import dev.millrace.connector.jdbc.sink.waiting.WaitingRows;
import dev.millrace.connector.jdbc.sink.write.RowPreparer.TablesChangedException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;

/**
 * Writes the batches that the worker delivers outside a step, and groups them into steps (transactions) of its own. Kafka's worker has no steps, so all its
 * batches come here. Millrace's worker delivers such batches for topics without positions, and after a step was split.
 *
 * <p>Under load, several batches make one step, and the next step is gathered while the database commits the previous one. If such a step fails, this class
 * keeps its batches and the later ones. {@link #finish} then writes them one by one, through {@link BatchSteps}. Until {@link #finish} has returned, no other
 * code may write rows or reload offsets. Task's thread only.
 */
public final class PutSteps {

    /** The task is under load once two consecutive batches have at least this many records each. It then gathers several batches into one step. */
    public static final int LOAD_RECORDS = 250;

    /** The longest time for gathering the batches of one step. It is long enough to fill a step even for a task that shares its CPU core with other tasks. */
    private static final long GATHER_MS_MAX = 500;

    private final SinkParts parts;
    private final StepWriter writer;
    private final StepAttempts attempts;

    /** The batches that are not committed yet, in order: first those of the step that the database is working on, then those gathered for the next step. */
    private final List<List<SinkRecord>> batches = new ArrayList<>();

    private long gatheredSinceMs;
    private boolean hasFailed;
    private @Nullable JdbiException outage;
    private int lastSize;

    public PutSteps(SinkParts parts, StepWriter writer, StepAttempts attempts) {
        this.parts = parts;
        this.writer = writer;
        this.attempts = attempts;
    }

    /**
     * Adds a batch to the step that is being gathered, and returns whether it did. It declines if the task is not under load, if a gathered step has failed, or
     * if {@link #bufferOf} returns null for the batch. The caller must then call {@link #finish}, and pass the batch to {@link #write}.
     */
    public boolean gather(List<SinkRecord> batch) {
        // Gathering begins after two large batches, and ends after two small ones. A single small batch is usually the
        // remainder of one fetch from the broker, so it does not show that the load has ended.
        int size = batches.isEmpty() ? Math.min(lastSize, batch.size()) : Math.max(lastSize, batch.size());
        lastSize = batch.size();
        WriteBuffer rows = hasFailed || batch.isEmpty() || size < LOAD_RECORDS ? null : bufferOf(batch);
        if (rows != null && !writer.hasRoomFor(rows)) {
            attempt(this::startCommit);
        }
        if (rows == null || hasFailed) {
            return false;
        }
        long nowMs = parts.clockMs().getAsLong();
        gatheredSinceMs = writer.isEmpty() ? nowMs : gatheredSinceMs;
        batches.add(batch);
        writer.add(rows);
        if (writer.isFull() || nowMs - gatheredSinceMs >= GATHER_MS_MAX) {
            attempt(this::startCommit);
        }
        return true;
    }

    /**
     * Converts a batch to rows. Returns null if the batch can't simply be gathered, as when a record is bad or needs its table altered. The batch then goes to
     * {@link BatchSteps}, which runs into the same problem and handles it.
     */
    private @Nullable WriteBuffer bufferOf(List<SinkRecord> batch) {
        try {
            WriteBuffer rows =
                    parts.partitions().continueWith(batch) ? parts.rows().bufferOf(batch, false) : null;
            return rows != null && rows.hasDeletes() && parts.cascades().needsCheck(rows.items()) ? null : rows;
        } catch (RowException | AlterationException | TablesChangedException | ConnectException | JdbiException e) {
            return null;
        }
    }

    private void startCommit() {
        if (!writer.isEmpty()) {
            writer.await();
            int count = batches.size();
            writer.startCommit(() -> batches.subList(0, count).clear());
        }
    }

    private void commit() {
        if (!batches.isEmpty() && !hasFailed) {
            attempt(() -> {
                startCommit();
                writer.await();
            });
        }
    }

    /** Runs work on the writer. After a failure it rolls back, and leaves the batches for {@link #finish} to write again. */
    private void attempt(Runnable work) {
        hasFailed = true;
        try {
            work.run();
            hasFailed = false;
        } catch (GivenUpException | JdbiException e) {
            outage = e instanceof JdbiException failure ? failure : null;
        } finally {
            // Roll back after an unexpected exception too. Otherwise a later step would move the stored offsets past
            // the records of the failed step.
            if (hasFailed) {
                writer.rollBack();
            }
        }
    }

    /**
     * Writes all gathered batches. After an exception, the unwritten ones stay for the next call.
     *
     * @throws JdbiException when the database has failed
     */
    public void finish() {
        commit();
        JdbiException failure = outage;
        outage = null;
        if (failure != null) {
            throw failure;
        }
        while (!batches.isEmpty()) {
            write(batches.getFirst());
            batches.removeFirst();
        }
        hasFailed = false;
    }

    /** Writes a batch now, without gathering it. Returns when each record is committed, waiting or set aside; see {@link BatchSteps#write}. */
    public void write(List<SinkRecord> batch) {
        WaitingRows waiting = parts.waiting();
        if (batch.isEmpty()) {
            return;
        }
        if (!waiting.isEmpty()) {
            batch.stream().map(Progress::partition).distinct().forEach(waiting::noteArrival);
        }
        waiting.noteActivity();
        new BatchSteps(parts, writer, attempts).write(batch);
        waiting.noteActivity();
    }

    /** Tries to commit the gathered batches, and returns the offsets that the worker may commit: none beyond an unwritten record. */
    public Map<TopicPartition, OffsetAndMetadata> written(Map<TopicPartition, OffsetAndMetadata> delivered) {
        commit();
        Map<TopicPartition, OffsetAndMetadata> written = new HashMap<>(delivered);
        for (List<SinkRecord> batch : batches) {
            for (SinkRecord record : batch) {
                long left = record.originalKafkaOffset();
                written.computeIfPresent(
                        Progress.partition(record),
                        (partition, offset) -> left < offset.offset() ? new OffsetAndMetadata(left) : offset);
            }
        }
        return written;
    }

    /** Tries to commit the gathered batches, and drops the unwritten records of these partitions. */
    public void release(Collection<TopicPartition> released) {
        commit();
        batches.replaceAll(batch -> batch.stream()
                .filter(record -> !released.contains(Progress.partition(record)))
                .toList());
    }
}
