package dev.millrace.connector.storage.sink;

import dev.millrace.connector.storage.store.Manifest;
import dev.millrace.connector.support.BadRowException;
import dev.millrace.connector.support.RefusedRecord;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.contract.problem.Text;
import java.io.IOException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/** Writes the records of one topic partition. An {@link IOException} leaves a state from which the same call can be repeated. */
abstract sealed class PartitionOutput permits PartitionFiles, TableFile {

    private static final Text REMEDY = Text.of(
            Term.TOLERANCE.as("errors.tolerance=all with errors.deadletterqueue.topic.name"),
            " sets such records aside");

    final TaskParts task;
    final SinkFormat format;
    final SinkConfig config;
    final TopicPartition partition;
    final ManifestFile manifests;
    final RollLimits limits;

    /** Null if the worker does not tell it. */
    final @Nullable String topicId;

    Manifest manifest = Manifest.EMPTY;
    boolean isClaimed;

    /** The offset after the last record that was taken. */
    long next;

    /** The offset of the first record that the finished files lack, and the time of its arrival. */
    private long firstOpen;

    private long openedMs;

    /** The last time at which {@link #finishDue} found new records, and the offset after them. */
    private long activeMs;

    private long activeNext;

    PartitionOutput(TaskParts task, TopicPartition partition, @Nullable String topicId) {
        this.task = task;
        this.format = task.format();
        this.config = format.config();
        this.partition = partition;
        this.manifests = new ManifestFile(config, partition);
        this.limits = config.rollLimits();
        this.topicId = topicId;
    }

    /**
     * Takes the partition over.
     *
     * @return the offset to read from, or -1 for the committed one
     */
    abstract long open() throws IOException;

    /** Looks at a record before any of its batch is added. */
    void preview(SinkRecord record) throws IOException {}

    /** Returns, after a batch, whether the partition must be read again from its beginning. */
    boolean takeRewind() {
        return false;
    }

    /** Takes a record: writes it, sets it aside, or skips it when it is known. Returns the memory that this has taken. */
    abstract long add(SinkRecord record) throws IOException;

    final void refuse(SinkRecord record, BadRowException reason) {
        new RefusedRecord(record, reason).setAside(task.reporter(), REMEDY, null);
    }

    /** Returns whether records have been taken that the finished files lack. */
    abstract boolean hasOpenRecords();

    final long openedMs() {
        return openedMs;
    }

    /** Starts the age of the files that this record opens. */
    final void onFirstOpen(SinkRecord record) {
        firstOpen = record.originalKafkaOffset();
        openedMs = task.clockMs().getAsLong();
    }

    /** Returns whether the finished files have later records than this task has read. */
    final boolean isCatchingUp() {
        return next < manifest.next();
    }

    /** Finishes the files that are due. Returns the time until the next are; {@link Long#MAX_VALUE} without unfinished rows. */
    long finishDue() throws IOException {
        if (!hasOpenRecords()) {
            return Long.MAX_VALUE;
        }
        long nowMs = task.clockMs().getAsLong();
        if (next != activeNext) {
            activeNext = next;
            activeMs = nowMs;
            openedMs = isCatchingUp() ? nowMs : openedMs;
        }
        long remainingMs = limits.remainingMs(openedMs, activeMs, nowMs);
        if (remainingMs > 0) {
            return remainingMs;
        }
        finishOpen();
        return Long.MAX_VALUE;
    }

    /** Finishes the files, whatever their age. */
    abstract void finishOpen() throws IOException;

    /**
     * Returns the offset to commit: that of the first record that is not in a finished file.
     *
     * @param delivered the offset after the last record that the task has received
     */
    final long committable(long delivered) {
        return hasOpenRecords() ? firstOpen : delivered;
    }

    /** Stores the offset after records without a row, so that they are not read, and set aside, again after a restart. */
    void passRecordsWithoutRow(long delivered) throws IOException {}

    /** Writes the buffered bytes, and releases their memory. */
    void releaseBuffers() throws IOException {}

    /** Estimates the memory that {@link #releaseAll} would release. */
    abstract long heldBytes();

    /** Returns the size of the rows that wait on the local disk until their files are finished. */
    long spooledBytes() {
        return 0;
    }

    abstract void releaseAll() throws IOException;

    /** Finishes the files, or gives them up when that fails: their records are then read again. */
    abstract void close();
}
