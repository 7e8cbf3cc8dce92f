package dev.millrace.broker.partition;

import dev.millrace.broker.log.LogCleaning;
import dev.millrace.broker.log.PartitionLog;
import dev.millrace.broker.log.compaction.DirtyRange;
import dev.millrace.broker.log.config.CleaningLimits;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.io.IOException;
import java.util.concurrent.Executor;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes old records of a replica: by retention, by DeleteRecords and by compaction.
 * Partition's loop only.
 */
public final class PartitionRetention {

    private static final Logger LOG = LoggerFactory.getLogger(PartitionRetention.class);

    private final Partition partition;
    private final Executor diskPool;

    PartitionRetention(Partition partition, Executor diskPool) {
        this.partition = partition;
        this.diskPool = diskPool;
    }

    /**
     * Deletes all records below {@code offset}.
     *
     * @param offset -1 for the high watermark
     * @return the new log start offset
     * @throws ApiException OFFSET_OUT_OF_RANGE beyond the high watermark; POLICY_VIOLATION when the topic is only
     *     compacted
     */
    public long deleteRecords(long offset) {
        Leadership.Leading leading = partition.leading();
        if (!partition.config().log().delete()) {
            throw new PolicyViolationException("Records of partition "
                    + partition.id().topicPartition() + " can not be deleted due to the configured policy");
        }
        long committed = partition.highWatermark();
        long target = offset == -1 ? committed : offset;
        if (target < 0 || target > committed) {
            throw new OffsetOutOfRangeException("The offset " + target + " is not between 0 and the high watermark "
                    + committed + " of partition " + partition.id().topicPartition());
        }
        try {
            advanceLogStart(leading.log(), target);
        } catch (IOException e) {
            throw partition.failed(leading, e);
        }
        return leading.log().logStartOffset();
    }

    /** Like {@link #deleteRecords(long)}, but answers when the in-sync replicas have deleted the records too. */
    public void deleteRecords(long offset, long timeoutMs, ResponseCallback<Long> callback) {
        try {
            partition.replication().awaitDeletion(deleteRecords(offset), timeoutMs, callback);
        } catch (ApiException e) {
            callback.fail(e);
        }
    }

    void advanceLogStart(PartitionLog log, long offset) throws IOException {
        if (offset > log.logStartOffset()) {
            log.advanceLogStart(offset);
            deleteRetiredFiles(log);
        }
    }

    /** Deletes segments that exceed the retention time or size. */
    void retain() {
        Leadership.Serving serving = partition.servingOrNull();
        if (serving != null) {
            try {
                int deleted = serving.log()
                        .deleteExpired(
                                partition.highWatermark(), partition.loop().nowMs());
                if (deleted > 0) {
                    LOG.info(
                            "segments deleted by retention partition={} segments={}",
                            partition.id().topicPartition(),
                            deleted);
                    deleteRetiredFiles(serving.log());
                }
            } catch (IOException e) {
                partition.failed(serving, e);
            }
        }
    }

    /** Removes the state of idle producers. */
    void expireProducers() {
        Leadership.Serving serving = partition.servingOrNull();
        if (serving != null) {
            serving.log().expireProducers(partition.loop().nowMs());
        }
    }

    /** Deletes the files of removed segments once file.delete.delay.ms has passed. */
    private void deleteRetiredFiles(PartitionLog openLog) {
        long nowMs = partition.loop().nowMs();
        diskPool.execute(() -> {
            try {
                long next = openLog.deleteRetiredFiles(nowMs);
                if (next != Long.MAX_VALUE) {
                    partition.loop().execute(() -> partition.loop().schedule(next, () -> deleteRetiredFiles(openLog)));
                }
            } catch (IOException e) {
                // The next start retries the deletion.
                LOG.warn(
                        "can't delete the files of removed segments partition={} error={}",
                        partition.id().topicPartition(),
                        e.toString());
            }
        });
    }

    /** Returns the log if it is open and compacted; otherwise null. Any thread. */
    @Nullable
    PartitionLog cleanableLog() {
        Leadership.Serving serving = partition.servingOrNull();
        return serving != null && serving.log().config().compact() ? serving.log() : null;
    }

    /** Returns null if the partition has closed the log in the meantime, or the disk fails. */
    @Nullable
    LogCleaning beginCleaning(PartitionLog openLog, DirtyRange range, CleaningLimits limits) {
        Leadership.Serving serving = partition.servingOrNull();
        if (serving == null || serving.log() != openLog) {
            return null;
        }
        try {
            return openLog.clean(range, limits, partition.loop().nowMs());
        } catch (IOException e) {
            partition.failed(serving, e);
            return null;
        }
    }
}
