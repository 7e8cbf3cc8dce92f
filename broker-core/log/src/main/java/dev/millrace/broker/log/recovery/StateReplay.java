package dev.millrace.broker.log.recovery;

import dev.millrace.broker.log.batch.BatchHeader;
import dev.millrace.broker.log.batch.BatchScan;
import dev.millrace.broker.log.batch.EndTxnMarker;
import dev.millrace.broker.log.epoch.LeaderEpochs;
import dev.millrace.broker.log.index.AbortedTransactions;
import dev.millrace.broker.log.producer.ProducerSnapshots;
import dev.millrace.broker.log.producer.ProducerStates;
import dev.millrace.broker.log.segment.Segment;
import dev.millrace.broker.log.segment.Segments;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Rebuilds the in-memory state of a log from its batches: producer states, aborted transactions and leader epochs. */
final class StateReplay {
    private final Segments segments;
    private final ProducerStates producers;
    private final ProducerSnapshots snapshots;
    private final LeaderEpochs epochs;
    private final long logStartOffset;
    private final long logEndOffset;

    StateReplay(
            Segments segments,
            ProducerStates producers,
            ProducerSnapshots snapshots,
            LeaderEpochs epochs,
            long logStartOffset,
            long logEndOffset) {
        this.segments = segments;
        this.producers = producers;
        this.snapshots = snapshots;
        this.epochs = epochs;
        this.logStartOffset = logStartOffset;
        this.logEndOffset = logEndOffset;
    }

    /**
     * Restores the producer states from the latest snapshot up to {@code snapshotLimit} and replays the batches after
     * it. Rebuilds the transaction indexes on the way, except those that are known to be on disk: rewriting them could
     * lose them.
     *
     * @param recoveryPoint indexes below it are on disk
     * @param transactionsUnknownFrom the base offset of the first segment whose transaction index must be rebuilt in
     *     any case
     * @return whether all batches were replayed, and so all leader epochs are known
     */
    boolean replayProducers(long snapshotLimit, long recoveryPoint, long transactionsUnknownFrom) throws IOException {
        long limit = Math.min(snapshotLimit, transactionsUnknownFrom);
        long snapshot = snapshots.restore(Math.min(limit, logEndOffset), producers);
        long from = ProducerSnapshots.replayStart(snapshot, logStartOffset, segments, producers);
        if (from >= logEndOffset) {
            return false;
        }
        for (int i = segments.floorIndex(from); i < segments.size(); i++) {
            Segment segment = segments.get(i);
            long start = Math.max(from, segment.baseOffset());
            boolean unknown = segment.baseOffset() >= transactionsUnknownFrom;
            boolean indexed = segments.endOffset(i) < recoveryPoint && !unknown;
            if (unknown) {
                segment.aborted().clear();
            } else if (!indexed) {
                segment.aborted().truncate(start);
            }
            if (segment.baseOffset() > snapshot && segment.baseOffset() > from) {
                snapshots.write(segment.baseOffset(), producers.all());
            }
            segment.scan(start, batch -> {
                if (batch.lastOffset() >= start) {
                    AbortedTransactions.Entry entry = apply(batch);
                    if (entry != null && !indexed) {
                        segment.aborted().add(entry);
                    }
                }
                return true;
            });
            if (!indexed && i + 1 < segments.size()) {
                segment.aborted().store();
            }
        }
        return from <= segments.first().baseOffset();
    }

    private AbortedTransactions.@Nullable Entry apply(BatchScan batch) throws IOException {
        if (batch.lastOffset() >= logStartOffset) {
            epochs.assign(batch.leaderEpoch(), batch.baseOffset());
        }
        if (batch.producerId() == BatchHeader.NO_PRODUCER_ID) {
            return null;
        }
        EndTxnMarker marker = batch.isControl() ? EndTxnMarker.read(batch.intactBatch(), 0) : null;
        return producers.apply(batch.header(), batch.headerAt(), marker);
    }

    /**
     * Returns whether the batches agree that this epoch starts at this offset. Compaction may have removed some of
     * them.
     */
    boolean matches(int epoch, long start) throws IOException {
        if (start < logStartOffset || start >= logEndOffset) {
            return true; // the epoch is truncated anyway
        }
        boolean[] matches = {true};
        boolean[] found = {false};
        long from = Math.max(start - 1, segments.first().baseOffset());
        for (int i = segments.floorIndex(from); i < segments.size() && !found[0]; i++) {
            segments.get(i).scan(from, batch -> {
                if (batch.lastOffset() < start) {
                    matches[0] &= batch.leaderEpoch() < epoch;
                    return true;
                }
                found[0] = true;
                boolean begins = batch.baseOffset() == start || (batch.baseOffset() < start && start == logStartOffset);
                matches[0] &= begins
                        ? batch.leaderEpoch() == epoch
                        : batch.baseOffset() > start && batch.leaderEpoch() >= epoch;
                return false;
            });
        }
        return matches[0];
    }

    /** Rebuilds the leader epochs from the batches, each of which has its own. */
    void rebuildEpochs() throws IOException {
        epochs.clear();
        for (int i = 0; i < segments.size(); i++) {
            segments.get(i).scan(segments.get(i).baseOffset(), batch -> {
                epochs.assign(batch.leaderEpoch(), batch.baseOffset());
                return true;
            });
        }
    }
}
