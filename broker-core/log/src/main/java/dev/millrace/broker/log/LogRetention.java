package dev.millrace.broker.log;

import dev.millrace.broker.log.segment.SegmentRetention;
import dev.millrace.broker.log.segment.Segments;
import java.io.IOException;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Removes the oldest records: by retention, and on DeleteRecords requests. Loop only. */
final class LogRetention {
    private static final Logger LOG = LoggerFactory.getLogger(LogRetention.class);

    private final LogState log;
    private final RecoveryPoint recoveryPoint;
    private final LogAppender appends;

    LogRetention(LogState log, RecoveryPoint recoveryPoint, LogAppender appends) {
        this.log = log;
        this.recoveryPoint = recoveryPoint;
        this.appends = appends;
    }

    /** See {@link PartitionLog#advanceLogStart}. */
    void advanceLogStart(long offset) throws IOException {
        log.sealedLock.lock();
        try {
            advance(offset);
        } finally {
            log.sealedLock.unlock();
        }
    }

    private void advance(long offset) throws IOException {
        log.ensureWritable();
        if (offset <= log.logStartOffset) {
            return;
        }
        if (offset > log.logEndOffset) {
            throw new OffsetOutOfRangeException("the log start offset of " + log.directory + " cannot be " + offset
                    + ", because the log ends at " + log.logEndOffset);
        }
        log.removeCleanShutdownMark();
        recoveryPoint.checkpoint(offset);
        log.disk.syncDirectory(log.directory);
        log.logStartOffset = offset;
        log.epochs.truncateFromStart(offset);
        deleteBelowLogStart();
    }

    private int deleteBelowLogStart() throws IOException {
        Segments now = log.segments;
        int first = 0;
        while (now.endOffset(first) <= log.logStartOffset) {
            first++;
        }
        if (first > 0) {
            int gone = first;
            log.updateSegments(before -> before.without(gone));
            for (int i = 0; i < gone; i++) {
                now.get(i).retire(log.retiredFiles);
            }
            log.snapshots.deleteBefore(log.segments.first().baseOffset());
        }
        return first;
    }

    /** See {@link PartitionLog#deleteExpired}. */
    int deleteExpired(long highWatermark, long nowMs) throws IOException {
        if (!log.sealedLock.tryLock()) {
            return 0; // A cleaning is swapping a segment in. The next check is soon enough.
        }
        try {
            return expire(highWatermark, nowMs);
        } finally {
            log.sealedLock.unlock();
        }
    }

    private int expire(long highWatermark, long nowMs) throws IOException {
        log.ensureWritable();
        if (log.config.delete()) {
            long start = SegmentRetention.startAfter(log.segments, log.config, log.logEndOffset, highWatermark, nowMs);
            if (start > log.logStartOffset) {
                if (start > log.segments.active().baseOffset()) {
                    log.removeCleanShutdownMark();
                    appends.roll(log.logEndOffset);
                }
                LOG.info("log={} logStartOffset={} action=delete expired segments", log.directory, start);
                int before = log.segments.size();
                advance(start);
                return before - log.segments.size();
            }
        }
        if (log.logStartOffset == log.logEndOffset && log.segments.active().sizeInBytes() > 0) {
            // DeleteRecords has emptied the log. Without further appends, its last segment would stay.
            log.removeCleanShutdownMark();
            appends.roll(log.logEndOffset);
        }
        return deleteBelowLogStart();
    }
}
