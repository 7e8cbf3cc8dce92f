package dev.millrace.broker.log;

import dev.millrace.broker.log.batch.BatchHeader;
import dev.millrace.broker.log.batch.EndTxnMarker;
import dev.millrace.broker.log.directory.LogFileNames;
import dev.millrace.broker.log.producer.ProducerSnapshots;
import dev.millrace.broker.log.segment.BatchBoundary;
import dev.millrace.broker.log.segment.Segment;
import dev.millrace.broker.log.segment.Segments;
import java.io.IOException;
import java.util.List;

/**
 * Removes the newest records, as a follower must do if they differ from its leader's. A marker file exists during the
 * truncation, so that removed records cannot come back after a power failure. Loop only.
 */
final class LogTruncation {
    private final LogState log;
    private final RecoveryPoint recoveryPoint;
    private final CleanableLog cleaned;

    LogTruncation(LogState log, RecoveryPoint recoveryPoint, CleanableLog cleaned) {
        this.log = log;
        this.recoveryPoint = recoveryPoint;
        this.cleaned = cleaned;
    }

    /** See {@link PartitionLog#truncateTo}. */
    void truncateTo(long offset) throws IOException {
        log.sealedLock.lock();
        try {
            truncate(offset);
        } finally {
            log.sealedLock.unlock();
        }
    }

    private void truncate(long offset) throws IOException {
        log.ensureWritable();
        if (offset >= log.logEndOffset) {
            return;
        }
        if (offset < log.segments.first().baseOffset()) {
            restart(offset);
            return;
        }
        try {
            int index = log.segments.floorIndex(offset);
            Segment last = log.segments.get(index);
            long boundary = last.truncationBoundary(offset);
            long end = Math.min(offset, last.baseOffset() + BatchBoundary.relativeOffset(boundary));
            begin(end);
            if (end >= log.logStartOffset) {
                cutOff(index, BatchBoundary.position(boundary), end);
            }
            if (end < log.logStartOffset || log.logEndOffset < log.logStartOffset) {
                restart(Math.min(offset, log.logStartOffset));
                return;
            }
            log.epochs.truncateFromEnd(log.logEndOffset);
            reloadProducers();
            finish();
        } catch (IOException e) {
            log.fail(e);
            throw e;
        }
    }

    /** Ends the log at the last remaining record, not inside a gap after it: recovery would find the same end. */
    private void cutOff(int index, int position, long offset) throws IOException {
        Segments before = log.segments;
        log.logEndOffset = offset;
        for (int i = before.size() - 1; i > index; i--) {
            before.get(i).delete();
        }
        Segment rest = before.get(index).truncate(position, offset);
        log.logEndOffset = rest.endOffset();
        log.updateSegments(now -> now.replacingFrom(index, rest));
    }

    private void reloadProducers() throws IOException {
        log.producers.clear();
        log.snapshots.deleteAfter(log.logEndOffset);
        long snapshot = log.snapshots.restore(log.logEndOffset, log.producers);
        long from = ProducerSnapshots.replayStart(snapshot, log.logStartOffset, log.segments, log.producers);
        Segments now = log.segments;
        for (int i = now.floorIndex(from); i < now.size() && from < log.logEndOffset; i++) {
            now.get(i).scan(from, batch -> {
                if (batch.lastOffset() >= from && batch.producerId() != BatchHeader.NO_PRODUCER_ID) {
                    EndTxnMarker marker = batch.isControl() ? EndTxnMarker.read(batch.intactBatch(), 0) : null;
                    log.producers.apply(batch.header(), batch.headerAt(), marker);
                }
                return true;
            });
        }
    }

    /** See {@link PartitionLog#truncateFullyAndStartAt}. */
    void truncateFullyAndStartAt(long offset) throws IOException {
        log.sealedLock.lock();
        try {
            restart(offset);
        } finally {
            log.sealedLock.unlock();
        }
    }

    private void restart(long offset) throws IOException {
        log.ensureWritable();
        try {
            begin(Math.min(offset, log.logStartOffset));
            List<Segment> all = log.segments.toList();
            log.logStartOffset = offset;
            log.logEndOffset = offset;
            for (int i = all.size() - 1; i >= 0; i--) {
                all.get(i).delete();
            }
            Segment only = log.emptySegment(offset);
            log.updateSegments(now -> Segments.of(List.of(only)));
            log.epochs.clear();
            log.producers.clear();
            log.snapshots.deleteAfter(-1);
            finish();
        } catch (IOException e) {
            log.fail(e);
            throw e;
        }
    }

    /** Lowers the recovery point before the log shrinks, because recovery does not check records below it. */
    private void begin(long offset) throws IOException {
        log.removeCleanShutdownMark();
        cleaned.onTruncation(offset);
        recoveryPoint.onTruncation(offset);
        log.disk.open(markerPath(), true).close();
        log.disk.syncDirectory(log.directory);
    }

    private void finish() throws IOException {
        log.snapshots.deleteAfter(log.logEndOffset);
        log.epochs.store(true);
        recoveryPoint.checkpoint(log.logStartOffset);
        // The marker is deleted last. While it exists, recovery removes records that have come back.
        log.disk.syncDirectory(log.directory);
        log.disk.delete(markerPath());
    }

    private String markerPath() {
        return log.directory + '/' + LogFileNames.TRUNCATION;
    }
}
