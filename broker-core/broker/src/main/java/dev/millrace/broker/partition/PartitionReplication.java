package dev.millrace.broker.partition;

import dev.millrace.broker.log.AppendResult;
import dev.millrace.broker.log.PartitionLog;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.NotEnoughReplicasAfterAppendException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.jspecify.annotations.Nullable;

/**
 * Tracks how far the replicas of a partition have its log, and completes the requests that wait for them. Partition's
 * loop only; any thread may read the high watermark.
 *
 * <pre>
 *   append -> log end -> (flush, followers fetch) -> high watermark -> acks, fetches, the coordinator's shard
 * </pre>
 */
final class PartitionReplication {

    /** The value of acks that waits for all in-sync replicas. */
    static final short ACKS_ALL = -1;

    private final Partition partition;

    private final PartitionListener listener;
    private final Executor diskPool;
    private final PendingAcks pendingAcks;

    /** Requests with acks=1, which wait only for this broker's flush. */
    private final PendingAcks pendingFlushes;

    private final PendingFetches pendingFetches = new PendingFetches();

    private final PendingDeletions pendingDeletions;
    private final InSyncReplicas isr;

    private volatile long highWatermark;
    private @Nullable LogFlusher flusher;

    PartitionReplication(Partition partition, int nodeId, PartitionListener listener, Executor diskPool) {
        this.partition = partition;
        this.isr = new InSyncReplicas(partition, nodeId);
        this.pendingDeletions = new PendingDeletions(partition.loop());
        this.listener = listener;
        this.diskPool = diskPool;
        this.pendingAcks = new PendingAcks(partition.loop());
        this.pendingFlushes = new PendingAcks(partition.loop());
    }

    /** All in-sync replicas have every record below this offset. Any thread. */
    long highWatermark() {
        return highWatermark;
    }

    PendingFetches pendingFetches() {
        return pendingFetches;
    }

    /** Sets the partition's log; null when it closes. */
    void onLog(@Nullable PartitionLog log) {
        if (flusher != null) {
            flusher.stop();
        }
        flusher = log == null
                ? null
                : new LogFlusher(
                        partition.loop(), diskPool, log, this::onHeld, this::onFlushFailed, partition::onDiskFull);
    }

    /** Starts a new leader epoch, before the leadership is published. */
    void beginEpoch(Leadership.Leading leading) {
        isr.beginEpoch();
        pendingFetches.onAppended(0, leading.log().logEndOffset());
        highWatermark = Math.max(highWatermark, leading.log().logStartOffset());
        advanceHighWatermark(leading);
    }

    void onLeading(Leadership.Leading leading) {
        flusher().onAppended(partition.config());
        pendingFetches.onReadable(highWatermark, leading.log().lastStableOffset(highWatermark));
        review();
    }

    void endEpoch(ApiException error) {
        pendingAcks.failAll(error);
        pendingFlushes.failAll(error);
        pendingDeletions.failAll(error);
        pendingFetches.retryAll();
    }

    void onAppended(Leadership.Leading leading, int bytes) {
        pendingFetches.onAppended(bytes, leading.log().logEndOffset());
        flusher().onAppended(partition.config());
        advanceHighWatermark(leading);
    }

    /** Answers once the replicas that {@code acks} requires have the records. */
    void acknowledge(AppendResult result, short acks, long timeoutMs, ResponseCallback<AppendResult> callback) {
        if (acks == ACKS_ALL && result.lastOffset() >= highWatermark) {
            pendingAcks.add(result, timeoutMs, callback);
        } else if (acks == 1 && result.lastOffset() >= heldEnd()) {
            pendingFlushes.add(result, timeoutMs, callback);
        } else {
            callback.answer(result);
        }
    }

    /** Answers with the lowest log start offset in the ISR, once it has reached the leader's. */
    void awaitDeletion(long logStartOffset, long timeoutMs, ResponseCallback<Long> callback) {
        pendingDeletions.add(logStartOffset, timeoutMs, callback);
        pendingDeletions.release(isr.lowWatermark(logStartOffset));
    }

    InSyncReplicas isr() {
        return isr;
    }

    void onFollowerFetch(FollowerFetch fetch) {
        Leadership.Leading leading = partition.leadingOrNull();
        if (leading != null && leading.leaderEpoch() == fetch.leaderEpoch()) {
            isr.onFetch(fetch, leading);
            advanceHighWatermark(leading);
        }
    }

    void onRejected(IsrProposal proposal) {
        isr.onRejected(proposal);
        onHeld();
    }

    /** Applies new replicas and settings within a leader epoch. */
    void onImage() {
        isr.onImage();
        onHeld();
        partition.leadershipCheck().release();
        if (isUnderMinIsr()) {
            pendingAcks.failAll(
                    new NotEnoughReplicasAfterAppendException("The ISR has shrunk below min.insync.replicas."));
        }
    }

    /** Checks the followers of a leader for lag. Called regularly. */
    void review() {
        Leadership.Leading leading = partition.leadingOrNull();
        ReplicaCluster cluster = partition.cluster();
        if (leading != null && cluster != null) {
            isr.review(leading.log().logEndOffset(), cluster.lagMsMax());
            advanceHighWatermark(leading);
            partition.leadershipCheck().release();
            if (isCutOff()) {
                pendingAcks.failAll(cutOffError());
            }
        }
    }

    /** Returns min.insync.replicas, limited to the number of replicas as the controller does. */
    int minIsr() {
        return Math.min(
                partition.config().minInsyncReplicas(),
                partition.image().replicas().size());
    }

    private boolean isUnderMinIsr() {
        return partition.image().isr().size() < minIsr();
    }

    /** Returns whether no append can be committed: a follower is gone, and so is the controller that could remove it from the ISR. */
    boolean isCutOff() {
        ReplicaCluster cluster = partition.cluster();
        return cluster != null && cluster.isIsolated() && isr.hasSilentMember();
    }

    /** Unlike NOT_ENOUGH_REPLICAS, this error makes clients look for a leader that the other brokers may have elected. */
    static ApiException cutOffError() {
        return new NotLeaderOrFollowerException(
                "This broker reaches neither the controller nor enough in-sync replicas.");
    }

    /** Takes over the high watermark of the leader or of a checkpoint, as far as the log goes. */
    void adoptHighWatermark(PartitionLog log, long offset) {
        long adopted = Math.max(log.logStartOffset(), Math.min(offset, log.logEndOffset()));
        log.onHighWatermark(adopted);
        highWatermark = adopted;
        pendingFetches.onReadable(adopted, log.lastStableOffset(adopted));
    }

    /** Updates the waiting requests after a flush, a change of the log, or a change of the flush settings. */
    void onHeld() {
        Leadership.Leading leading = partition.leadingOrNull();
        if (leading != null) {
            pendingFlushes.release(heldEnd());
            advanceHighWatermark(leading);
            // Records that arrived during the flush.
            flusher().onAppended(partition.config());
        } else if (partition.servingOrNull() instanceof Leadership.Following following) {
            flusher().onAppended(partition.config());
            if (heldEnd() >= following.log().logEndOffset()) {
                partition.follower().onHeld(following);
            }
        }
    }

    private void onFlushFailed(IOException cause) {
        Leadership.Serving serving = partition.servingOrNull();
        if (serving != null) {
            partition.takeOutOfService(serving, cause);
        }
    }

    private void advanceHighWatermark(Leadership.Leading leading) {
        if (!pendingDeletions.isEmpty()) {
            pendingDeletions.release(isr.lowWatermark(leading.log().logStartOffset()));
        }
        // Below the minimum, the controller counts on former members of the ISR to have all committed records
        // (KIP-966).
        if (heldEnd() <= highWatermark || isUnderMinIsr()) {
            return;
        }
        long held = isr.replicatedEnd(heldEnd());
        if (held > highWatermark) {
            leading.log().onHighWatermark(held);
            highWatermark = held;
            pendingAcks.release(held);
            pendingFetches.onReadable(held, leading.log().lastStableOffset(held));
            listener.onHighWatermark(partition, held);
        }
    }

    private long heldEnd() {
        return flusher().heldEnd(partition.config());
    }

    private LogFlusher flusher() {
        return Objects.requireNonNull(flusher);
    }
}
