package dev.millrace.broker.partition;

import dev.millrace.broker.log.PartitionLog;
import dev.millrace.broker.log.ReplicatedBatches;
import dev.millrace.broker.log.batch.AppendOrigin;
import dev.millrace.broker.log.epoch.EpochEndOffset;
import dev.millrace.broker.metadata.image.PartitionImage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.errors.ApiException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes a partition's log equal to its leader's. Partition's loop only, unless a method says otherwise. */
public final class PartitionFollower {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionFollower.class);

    private final Partition partition;
    private final List<Runnable> awaitingFlush = new ArrayList<>(1);
    private volatile @Nullable FetchPosition position;

    PartitionFollower(Partition partition) {
        this.partition = partition;
    }

    /** Returns null unless this broker follows a leader. Any thread. */
    public @Nullable FetchPosition position() {
        return position;
    }

    /** Returns whether follower.replication.throttled.rate applies. Any thread. */
    public boolean isThrottled() {
        return !partition.isInSync() && partition.config().throttledFollowers().contains(partition);
    }

    /** Returns whether this replica serves consumers in place of a leader that is down and can't be replaced without a controller. Any thread. */
    public boolean standsIn() {
        ReplicaCluster cluster = partition.cluster();
        FetchPosition following = position;
        return cluster != null
                && following != null
                && partition.isInSync()
                && cluster.isUnreachable(following.leader())
                && cluster.isIsolated();
    }

    /**
     * Applies the answer to a fetch, unless the partition has moved on since.
     *
     * @param done gets whether the answer was applied, once the next position is published
     */
    public void apply(FetchPosition fetched, LeaderResponse response, Consumer<Boolean> done) {
        if (!(partition.servingOrNull() instanceof Leadership.Following following)
                || !fetched.equals(position)
                || fetched.offset() != following.log().logEndOffset()) {
            done.accept(false);
            return;
        }
        if (tryApply(following, response)) {
            awaitingFlush.add(() -> done.accept(true));
        } else {
            done.accept(false);
        }
        partition.replication().onHeld();
    }

    private boolean tryApply(Leadership.Following following, LeaderResponse response) {
        try {
            if (response instanceof LeaderResponse.Batches batches) {
                append(following, batches);
                return true;
            }
            return response instanceof LeaderResponse.Diverging diverging
                    ? truncate(following.log(), diverging)
                    : restartAt(following.log(), ((LeaderResponse.OutOfRange) response).logStartOffset());
        } catch (ApiException e) {
            LOG.error(
                    "the leader's records are refused partition={} error={}",
                    partition.id().topicPartition(),
                    e.getMessage());
        } catch (IOException | RuntimeException e) {
            partition.failed(following, e);
        }
        return false;
    }

    private void append(Leadership.Following following, LeaderResponse.Batches fetched) throws IOException {
        PartitionLog log = following.log();
        if (hasUncheckedTail(following, fetched.logStartOffset())) {
            log.truncateFullyAndStartAt(log.logEndOffset());
            partition.onTruncated(log);
        }
        ByteBuffer batches = ReplicatedBatches.appendable(fetched.batches(), following.leaderEpoch());
        if (batches.hasRemaining()) {
            long firstOffset = ReplicatedBatches.firstOffset(batches);
            if (firstOffset < log.logEndOffset()) {
                // DeleteRecords can put the start of the leader's log into the middle of a batch.
                restartAt(log, firstOffset);
            }
            log.append(
                    batches,
                    AppendOrigin.REPLICATION,
                    following.leaderEpoch(),
                    partition.loop().nowMs());
            partition.onSpace();
            partition.replication().pendingFetches().onAppended(batches.remaining(), log.logEndOffset());
        }
        partition.replication().adoptHighWatermark(log, fetched.highWatermark());
        partition.retention().advanceLogStart(log, Math.min(fetched.logStartOffset(), partition.highWatermark()));
    }

    /**
     * Returns whether the log ends with records of an earlier leader that may never have been committed. The leader has
     * deleted their offsets, so it can't report a divergence.
     */
    private boolean hasUncheckedTail(Leadership.Following following, long leaderStart) {
        PartitionLog log = following.log();
        return leaderStart >= log.logEndOffset()
                && partition.highWatermark() < log.logEndOffset()
                && log.latestEpoch().orElse(Partition.NO_EPOCH) < following.leaderEpoch();
    }

    /** Cuts the log where the leader's epoch ends in either log. If this log lacks that epoch, the next fetch diverges again, further back. */
    private boolean truncate(PartitionLog log, LeaderResponse.Diverging leader) throws IOException {
        long ownEnd = log.endOffsetForEpoch(leader.leaderEpoch())
                .map(EpochEndOffset::endOffset)
                .orElse(log.logEndOffset());
        long end = Math.min(ownEnd, leader.endOffset());
        if (end >= log.logEndOffset()) {
            return false;
        }
        if (end < partition.highWatermark()) {
            LOG.warn(
                    "committed records are lost after an unclean election partition={} from={} to={}",
                    partition.id().topicPartition(),
                    end,
                    partition.highWatermark());
        }
        LOG.info(
                "log truncated to the leader's partition={} from={} to={}",
                partition.id().topicPartition(),
                log.logEndOffset(),
                end);
        log.truncateTo(end);
        partition.onTruncated(log);
        return true;
    }

    /** Empties the log, provided that the leader has none of its records. */
    private boolean restartAt(PartitionLog log, long offset) throws IOException {
        if (offset == log.logEndOffset() || (offset < log.logEndOffset() && !isEmpty(log))) {
            return false;
        }
        log.truncateFullyAndStartAt(offset);
        partition.onTruncated(log);
        return true;
    }

    private static boolean isEmpty(PartitionLog log) {
        return log.logStartOffset() == log.logEndOffset();
    }

    /** Publishes the next position. All records of the log must count as stored. */
    void onHeld(Leadership.Following following) {
        PartitionLog log = following.log();
        int leader = partition.image().leader();
        int lastEpoch = isEmpty(log) ? Partition.NO_EPOCH : log.latestEpoch().orElse(Partition.NO_EPOCH);
        publish(
                leader == PartitionImage.NO_LEADER
                        ? null
                        : new FetchPosition(
                                leader, following.leaderEpoch(), log.logEndOffset(), lastEpoch, log.logStartOffset()));
    }

    void endEpoch() {
        publish(null);
    }

    private void publish(@Nullable FetchPosition next) {
        boolean startsOrStops = (position == null) != (next == null);
        position = next;
        ReplicaCluster cluster = partition.cluster();
        if (startsOrStops && cluster != null) {
            cluster.onFollowingChanged(partition);
        }
        releaseFetcher();
    }

    /** Lets the fetcher go on with its other partitions. */
    void releaseFetcher() {
        while (!awaitingFlush.isEmpty()) {
            awaitingFlush.remove(0).run();
        }
    }
}
