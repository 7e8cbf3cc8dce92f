package dev.millrace.broker.partition;

import dev.millrace.broker.log.PartitionLog;
import dev.millrace.broker.metadata.image.PartitionImage;
import dev.millrace.broker.partition.directory.StorageFault;
import dev.millrace.broker.statemachine.Loop;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.FencedLeaderEpochException;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.errors.UnknownLeaderEpochException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns this broker's replica of a partition: its log, its leadership and its failure states. {@link #reads},
 * {@link #writes} and {@link #retention} hold the operations of the leader, {@link #follower} those of a follower.
 *
 * <p>Only the partition's loop changes its state. Other threads read the published leadership (leader epoch and log)
 * and the high watermark. Each method names the threads that may call it.
 */
public final class Partition {

    private static final Logger LOG = LoggerFactory.getLogger(Partition.class);

    /** Stands for an unknown leader epoch in a request. */
    public static final int NO_EPOCH = -1;

    private final TopicIdPartition id;
    private final int nodeId;
    private final Loop loop;
    private final PartitionListener listener;
    private final Executor diskPool;
    private final StorageListener storageEvents;
    private final Traffic traffic;
    private final PartitionReads reads = new PartitionReads(this);
    private final PartitionFollower follower = new PartitionFollower(this);
    private final LeadershipCheck leadershipCheck = new LeadershipCheck(this);
    private final PartitionReplication replication;
    private final PartitionWrites writes;
    private final PartitionRetention retention;

    private volatile Leadership leadership = Leadership.Absent.OPENING;

    private volatile PartitionImage image;
    private volatile PartitionConfig config;
    private @Nullable ReplicaCluster cluster;

    /** The log end at the latest storage failure. */
    private long endAtFailure;

    private @Nullable PartitionLog log;
    private @Nullable Consumer<@Nullable PartitionLog> retired;

    /** Whether the latest append failed because the disk was full. */
    private boolean full;

    Partition(
            TopicIdPartition id,
            int nodeId,
            Loop loop,
            Executor diskPool,
            PartitionListener listener,
            PartitionImage image,
            PartitionConfig config,
            Traffic traffic,
            StorageListener storageEvents) {
        this.id = id;
        this.nodeId = nodeId;
        this.loop = loop;
        this.listener = listener;
        this.image = image;
        this.config = config;
        this.traffic = traffic;
        this.storageEvents = storageEvents;
        this.diskPool = diskPool;
        this.retention = new PartitionRetention(this, diskPool);
        this.replication = new PartitionReplication(this, nodeId, listener, diskPool);
        this.writes = new PartitionWrites(this, replication, listener);
    }

    /** Topic, topic id and partition number. Any thread. */
    public TopicIdPartition id() {
        return id;
    }

    /** The loop that owns this partition. Any thread. */
    public Loop loop() {
        return loop;
    }

    /** Reads for consumers and followers. Any thread. */
    public PartitionReads reads() {
        return reads;
    }

    /** Appends by producers and coordinators. */
    public PartitionWrites writes() {
        return writes;
    }

    /** Retention, DeleteRecords and compaction. */
    public PartitionRetention retention() {
        return retention;
    }

    /** The counters of the partition's topic. Any thread. */
    public Traffic traffic() {
        return traffic;
    }

    public PartitionFollower follower() {
        return follower;
    }

    public LeadershipCheck leadershipCheck() {
        return leadershipCheck;
    }

    /** Makes this a replica in a cluster. Call before other threads see the partition. */
    void join(ReplicaCluster newCluster) {
        cluster = newCluster;
    }

    /** Null on a standalone node. */
    @Nullable
    ReplicaCluster cluster() {
        return cluster;
    }

    int nodeId() {
        return nodeId;
    }

    /** Records a follower's progress. Partition's loop only. */
    public void onFollowerFetch(FollowerFetch fetch) {
        replication.onFollowerFetch(fetch);
    }

    /** High watermark, acks and waiting fetches. */
    PartitionReplication replication() {
        return replication;
    }

    // Published state. Any thread.

    /** All in-sync replicas have every record below this offset. */
    public long highWatermark() {
        return replication.highWatermark();
    }

    /** @throws ApiException when this broker does not lead the partition */
    public int leaderEpoch() {
        return leading().leaderEpoch();
    }

    /** @throws ApiException when this broker does not lead the partition */
    public long logStartOffset() {
        return leading().log().logStartOffset();
    }

    /** @throws ApiException when this broker does not lead the partition */
    public long logEndOffset() {
        return leading().log().logEndOffset();
    }

    /** Returns the log start offset of a leader or a follower; zero while the log is not open. */
    public long replicaStartOffset() {
        return leadership instanceof Leadership.Serving serving ? serving.log().logStartOffset() : 0;
    }

    /** Returns the size on disk; zero while the log is not open. */
    public long sizeInBytes() {
        return leadership instanceof Leadership.Serving serving ? serving.log().sizeInBytes() : 0;
    }

    /** Returns whether the rest of the cluster may have moved on without this broker. */
    public boolean mayBeOutdated() {
        return cluster != null && cluster.isIsolated() && image.replicas().size() > 1;
    }

    public boolean isLeader() {
        return leadership instanceof Leadership.Leading;
    }

    /** Returns whether the replica has its log, as the leader or a follower. */
    public boolean isOpen() {
        return leadership instanceof Leadership.Serving;
    }

    /** Returns the number of in-sync replicas that a write with acks=all needs. */
    public int minIsr() {
        return cluster == null ? config.minInsyncReplicas() : replication.minIsr();
    }

    boolean isInSync() {
        return image.isr().contains(nodeId);
    }

    /** Returns whether a storage failure has taken the partition out of service. */
    public boolean hasFailed() {
        return leadership == Leadership.Absent.STORAGE_FAILED || isOffline();
    }

    /** Returns whether the partition's log directory is offline until the broker restarts. */
    public boolean isOffline() {
        return leadership == Leadership.Absent.STORAGE_OFFLINE;
    }

    /** @throws ApiException when this broker does not lead the partition */
    Leadership.Leading leading() {
        return requireLeading(leadership);
    }

    private static Leadership.Leading requireLeading(Leadership now) {
        if (now instanceof Leadership.Leading leading) {
            return leading;
        }
        throw (now instanceof Leadership.Absent absent ? absent : Leadership.Absent.NOT_LEADER).error();
    }

    /** @throws ApiException when this broker neither leads nor follows the partition */
    Leadership.Serving serving() {
        Leadership now = leadership;
        return now instanceof Leadership.Serving serving ? serving : requireLeading(now);
    }

    /** Like {@link #leading()}, but also checks the reader's leader epoch, unless it is {@link #NO_EPOCH}. */
    Leadership.Leading leading(int knownLeaderEpoch) {
        // As in Kafka, a follower too reports a wrong epoch first.
        return requireLeading(inEpoch(serving(), knownLeaderEpoch));
    }

    /** @throws ApiException when this broker is not an in-sync follower in the reader's leader epoch */
    Leadership.Following following(int knownLeaderEpoch) {
        if (leadership instanceof Leadership.Following following && isInSync()) {
            return inEpoch(following, knownLeaderEpoch);
        }
        throw Leadership.Absent.NOT_LEADER.error();
    }

    private static <S extends Leadership.Serving> S inEpoch(S serving, int knownLeaderEpoch) {
        if (knownLeaderEpoch != NO_EPOCH && knownLeaderEpoch < serving.leaderEpoch()) {
            throw new FencedLeaderEpochException("The leader epoch of the request, " + knownLeaderEpoch
                    + ", is older than the partition's, " + serving.leaderEpoch() + ".");
        }
        if (knownLeaderEpoch > serving.leaderEpoch()) {
            throw new UnknownLeaderEpochException("The leader epoch of the request, " + knownLeaderEpoch
                    + ", is newer than the partition's, " + serving.leaderEpoch() + ".");
        }
        return serving;
    }

    // Life cycle. Partition's loop only.

    /** Takes over the opened log. */
    void onOpened(PartitionLog opened) {
        if (retired != null) {
            retired.accept(opened);
            return;
        }
        if (isOffline() || leadership == Leadership.Absent.CLOSED) {
            abandon(opened);
            return;
        }
        if (cluster != null && image.replicas().size() > 1 && opened.logEndOffset() < endAtFailure) {
            // The other replicas rely on these records. Only an offline directory takes this one out of the ISR.
            leadership = Leadership.Absent.STORAGE_FAILED;
            storageEvents.onFailure(this, opened, new IOException(opened.description() + " has lost records"));
            return;
        }
        log = opened;
        replication.onLog(opened);
        if (cluster != null) {
            replication.adoptHighWatermark(opened, Math.max(highWatermark(), cluster.storedHighWatermark(id)));
        }
        opened.configure(config.log());
        storageEvents.onLog(this, opened);
        updateLeadership();
    }

    /** Records that the log could not be opened. Opening is retried, unless the log directory is offline. */
    void onOpenFailed(boolean offline) {
        leadership = offline || isOffline() ? Leadership.Absent.STORAGE_OFFLINE : Leadership.Absent.STORAGE_FAILED;
        if (retired != null) {
            retired.accept(null);
        }
    }

    /** Returns whether a failed partition still needs its log to be reopened. */
    boolean startReopening() {
        if (leadership != Leadership.Absent.STORAGE_FAILED) {
            return false;
        }
        leadership = Leadership.Absent.OPENING;
        return true;
    }

    /** Applies new metadata and settings. */
    void onImage(PartitionImage newImage, PartitionConfig newConfig) {
        boolean newEpoch = newImage.leaderEpoch() != image.leaderEpoch() || newImage.leader() != image.leader();

        image = newImage;
        if (!newConfig.equals(config)) {
            config = newConfig;
            if (log != null) {
                log.configure(newConfig.log());
            }
        }
        if (newEpoch) {
            resign(new NotLeaderOrFollowerException("The partition has another leader."));
            if (log != null) {
                updateLeadership();
            }
        } else {
            replication.onImage();
        }
    }

    private void updateLeadership() {
        PartitionLog openLog = Objects.requireNonNull(log);
        if (image.leader() != nodeId) {
            leadership = new Leadership.Following(openLog, image.leaderEpoch());
            replication.onHeld();
            return;
        }
        Leadership.Leading leading =
                new Leadership.Leading(openLog, image.leaderEpoch(), openLog.logEndOffset(), loop.nowMs());
        replication.beginEpoch(leading);
        leadership = leading;
        replication.onLeading(leading);
        LOG.debug(
                "leading partition={} leaderEpoch={} logStart={} logEnd={}",
                id.topicPartition(),
                leading.leaderEpoch(),
                openLog.logStartOffset(),
                openLog.logEndOffset());
        listener.onLeading(this, leading.leaderEpoch());
    }

    private void resign(ApiException error) {
        boolean led = leadership instanceof Leadership.Leading;
        if (led) {
            leadership = Leadership.Absent.NOT_LEADER;
            listener.onResigned(this);
        }
        failAll(error);
    }

    /**
     * Replaces the log with a complete copy of it. Partition's loop only.
     *
     * @return the replaced log, for deletion
     */
    PartitionLog replaceLog(PartitionLog copy) {
        PartitionLog replaced = Objects.requireNonNull(log);
        copy.configure(config.log());
        copy.onHighWatermark(highWatermark());
        log = copy;
        replication.onLog(copy);
        if (leadership instanceof Leadership.Leading leading) {
            leadership = new Leadership.Leading(copy, leading.leaderEpoch(), leading.startOffset(), leading.sinceMs());
        } else if (leadership instanceof Leadership.Following following) {
            leadership = new Leadership.Following(copy, following.leaderEpoch());
        }
        replication.onHeld();
        return replaced;
    }

    /** Makes flushes, and a move to another directory, start over from the log's new end. */
    void onTruncated(PartitionLog truncated) {
        replication.onLog(truncated);
        replication.adoptHighWatermark(truncated, highWatermark());
        storageEvents.onLog(this, null);
        storageEvents.onLog(this, truncated);
    }

    /** Returns the log, whether this broker leads or not; null if it is not open. Partition's loop only. */
    @Nullable
    PartitionLog openLog() {
        return log;
    }

    private void releaseLog() {
        if (log != null) {
            storageEvents.onLog(this, null);
        }
        log = null;
        replication.onLog(null);
    }

    /** Records that the disk is full, and returns the error for the caller. Partition's loop only. */
    KafkaStorageException onDiskFull(Exception cause) {
        full = true;
        storageEvents.onFull(this, cause);
        follower.releaseFetcher();
        return diskFullError(cause);
    }

    /** Records that an append succeeded. Partition's loop only. */
    void onSpace() {
        if (full) {
            full = false;
            storageEvents.onSpace(this);
        }
    }

    private static KafkaStorageException diskFullError(Exception cause) {
        return new KafkaStorageException("The disk is full: " + cause.getMessage(), cause);
    }

    /** Null when this broker does not lead. */
    Leadership.@Nullable Leading leadingOrNull() {
        return leadership instanceof Leadership.Leading leading ? leading : null;
    }

    /** Null while the log is not open. */
    Leadership.@Nullable Serving servingOrNull() {
        return leadership instanceof Leadership.Serving serving ? serving : null;
    }

    /** The replicas and their leader. Any thread. */
    public PartitionImage image() {
        return image;
    }

    /** The settings. Any thread. */
    PartitionConfig config() {
        return config;
    }

    /**
     * Records a storage failure and returns the error for the caller. The partition takes itself out of service on its
     * loop. Any thread.
     */
    KafkaStorageException failed(Leadership.Serving failedLeadership, Exception cause) {
        boolean full = StorageFault.of(cause) == StorageFault.DISK_FULL;
        if (!loop.inLoop()) {
            loop.execute(full ? () -> onDiskFull(cause) : () -> takeOutOfService(failedLeadership, cause));
        } else if (full) {
            onDiskFull(cause);
        } else {
            takeOutOfService(failedLeadership, cause);
        }
        return full ? diskFullError(cause) : new KafkaStorageException("The log failed: " + cause, cause);
    }

    @SuppressWarnings("ReferenceEquality")
    void takeOutOfService(Leadership.Serving failedLeadership, Exception cause) {
        if (leadership != failedLeadership) {
            return;
        }
        LOG.debug("partition out of service partition={}", id.topicPartition(), cause);
        leadership = Leadership.Absent.STORAGE_FAILED;
        endAtFailure = failedLeadership.log().logEndOffset();
        releaseLog();
        if (failedLeadership instanceof Leadership.Leading) {
            listener.onResigned(this);
        }
        failAll(new KafkaStorageException("The log failed: " + cause, cause));
        storageEvents.onFailure(this, failedLeadership.log(), cause);
    }

    private void failAll(ApiException error) {
        writes.endEpoch(error);
        follower.endEpoch();
        replication.endEpoch(error);
        leadershipCheck.failAll(error);
    }

    /** Takes the partition offline after its log directory failed. Closes the log without writing to the disk. */
    void onDirectoryFailed() {
        if (leadership == Leadership.Absent.CLOSED || isOffline()) {
            return;
        }
        PartitionLog openLog = log;
        releaseLog();
        boolean led = leadership instanceof Leadership.Leading;
        leadership = Leadership.Absent.STORAGE_OFFLINE;
        if (led) {
            listener.onResigned(this);
        }
        failAll(Leadership.Absent.STORAGE_OFFLINE.error());
        if (openLog != null) {
            abandon(openLog);
        }
    }

    private void abandon(PartitionLog openLog) {
        diskPool.execute(openLog::abandon);
    }

    /**
     * Takes the partition out of service for good.
     *
     * @param then receives the log to close, or null if none is open; waits for the log if it is being opened
     */
    void retire(Consumer<@Nullable PartitionLog> then) {
        boolean opening = leadership == Leadership.Absent.OPENING;
        PartitionLog openLog = log;
        releaseLog();
        resign(new NotLeaderOrFollowerException("The partition is closed."));
        leadership = Leadership.Absent.CLOSED;
        if (opening) {
            retired = then;
        } else {
            then.accept(openLog);
        }
    }
}
