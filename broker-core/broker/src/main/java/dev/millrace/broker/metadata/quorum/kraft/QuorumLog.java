package dev.millrace.broker.metadata.quorum.kraft;

import dev.millrace.broker.log.AppendResult;
import dev.millrace.broker.log.PartitionLog;
import dev.millrace.broker.log.ReplicatedBatches;
import dev.millrace.broker.log.batch.AppendOrigin;
import dev.millrace.broker.log.config.LogConfig;
import dev.millrace.broker.log.disk.Disk;
import dev.millrace.broker.log.epoch.EpochEndOffset;
import dev.millrace.broker.log.segment.LogSlice;
import dev.millrace.broker.metadata.quorum.MetadataDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.raft.Isolation;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.LogAppendInfo;
import org.apache.kafka.raft.LogFetchInfo;
import org.apache.kafka.raft.LogOffsetMetadata;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.RawSnapshotReader;
import org.apache.kafka.snapshot.RawSnapshotWriter;

/**
 * Keeps the log of kafka-raft in a {@link PartitionLog}. Each append is flushed before it returns: the leader counts its own log towards the
 * majority before it calls {@link #flush}. Quorum loop only, except for the creation of snapshots.
 */
final class QuorumLog implements RaftLog {
    private static final String DIRECTORY = MetadataDirectory.NAME;
    private static final int SEGMENT_BYTES = 16 << 20;

    /** Reads are copied to the heap. Their callers continue where a read ends. */
    private static final int READ_BYTES_MAX = 1 << 20;

    private final PartitionLog log;
    private final SnapshotFiles snapshots;
    private final LongSupplier nowMs;
    private long highWatermark;
    private volatile long keptRecordsMax;

    QuorumLog(Disk disk, LongSupplier nowMs) throws IOException {
        this.nowMs = nowMs;
        this.snapshots = new SnapshotFiles(disk, DIRECTORY);
        this.log = PartitionLog.open(
                disk,
                DIRECTORY,
                LogConfig.unlimited(SEGMENT_BYTES, KafkaRaftClient.MAX_BATCH_SIZE_BYTES),
                nowMs.getAsLong());
        if (log.logStartOffset() > 0 && earliestSnapshotId().isEmpty()) {
            log.abandon();
            throw new IOException(
                    log.description()
                            + " lacks its snapshot: empty this node's directories, so that it copies the data from the other nodes");
        }
        disk.syncDirectory("");
        log.flush();
        truncateToLatestSnapshot();
        // Apache Kafka may have deleted the segments before its oldest snapshot, without a trace in our checkpoint.
        log.advanceLogStart(earliestSnapshotId().map(OffsetAndEpoch::offset).orElse(0L));
        highWatermark = log.logStartOffset();
    }

    @Override
    public LogAppendInfo appendAsLeader(Records records, int epoch) {
        return appendAsFollower(records, epoch);
    }

    @Override
    public LogAppendInfo appendAsFollower(Records records, int epoch) {
        ByteBuffer batches = ReplicatedBatches.appendable(((MemoryRecords) records).buffer(), epoch);
        AppendResult result =
                DiskAccess.get(() -> log.append(batches, AppendOrigin.REPLICATION, epoch, nowMs.getAsLong()));
        flush(false);
        return new LogAppendInfo(result.baseOffset(), result.lastOffset());
    }

    @Override
    public LogFetchInfo read(long offset, Isolation isolation, int maxBytes) {
        long end = isolation == Isolation.COMMITTED ? highWatermark : log.logEndOffset();
        return DiskAccess.get(() -> {
            try (LogSlice slice = log.read(offset, Math.min(maxBytes, READ_BYTES_MAX), end, true)) {
                ByteBuffer bytes = ByteBuffer.allocate(slice.sizeInBytes());
                if (bytes.hasRemaining() && slice.read(bytes.duplicate()) < bytes.capacity()) {
                    throw new IOException(log.description() + " ends before offset " + slice.nextOffset());
                }
                return new LogFetchInfo(MemoryRecords.readableRecords(bytes), new LogOffsetMetadata(offset));
            }
        });
    }

    @Override
    public int lastFetchedEpoch() {
        return log.latestEpoch()
                .orElseGet(() -> latestSnapshotId().map(OffsetAndEpoch::epoch).orElse(0));
    }

    @Override
    public OffsetAndEpoch endOffsetForEpoch(int epoch) {
        EpochEndOffset end = log.endOffsetForEpoch(epoch).orElse(null);
        if (end == null) {
            return new OffsetAndEpoch(log.logEndOffset(), lastFetchedEpoch());
        }
        // For an epoch before its first record, the log only repeats the question. The snapshot knows the real one.
        return earliestSnapshotId()
                .filter(snapshot -> snapshot.offset() == end.endOffset() && end.leaderEpoch() == epoch)
                .orElseGet(() -> new OffsetAndEpoch(end.endOffset(), end.leaderEpoch()));
    }

    @Override
    public LogOffsetMetadata endOffset() {
        return new LogOffsetMetadata(log.logEndOffset());
    }

    @Override
    public LogOffsetMetadata highWatermark() {
        return new LogOffsetMetadata(highWatermark);
    }

    @Override
    public long startOffset() {
        return log.logStartOffset();
    }

    @Override
    public void initializeLeaderEpoch(int epoch) {
        // The log learns the epoch from its first batch, which a new leader appends at once.
    }

    @Override
    public void truncateTo(long offset) {
        if (offset < highWatermark) {
            throw new IllegalArgumentException("Offset " + offset + " is below the high watermark " + highWatermark);
        }
        DiskAccess.perform(() -> log.truncateTo(offset));
    }

    @Override
    public boolean truncateToLatestSnapshot() {
        OffsetAndEpoch end =
                new OffsetAndEpoch(log.logEndOffset(), log.latestEpoch().orElse(0));
        Optional<OffsetAndEpoch> ahead = latestSnapshotId().filter(snapshot -> snapshot.compareTo(end) > 0);
        ahead.ifPresent(snapshot -> DiskAccess.perform(() -> {
            log.truncateFullyAndStartAt(snapshot.offset());
            highWatermark = snapshot.offset();
            snapshots.deleteBefore(snapshot);
        }));
        return ahead.isPresent();
    }

    @Override
    public void updateHighWatermark(LogOffsetMetadata offset) {
        highWatermark = Math.max(highWatermark, Math.min(offset.offset(), log.logEndOffset()));
    }

    @Override
    public boolean deleteBeforeSnapshot(OffsetAndEpoch snapshot) {
        if (snapshot.offset() <= log.logStartOffset() || snapshot.offset() > highWatermark) {
            return false;
        }
        DiskAccess.perform(() -> log.advanceLogStart(snapshot.offset()));
        DiskAccess.perform(() -> snapshots.deleteBefore(snapshot));
        return true;
    }

    /** Leaves the log untrimmed while it has fewer records than this. Any thread. */
    void keepRecords(long max) {
        keptRecordsMax = max;
    }

    /** Keeps two snapshots and the log since the older one, so that a node that was away briefly needs no snapshot. */
    @Override
    public boolean maybeClean() {
        DiskAccess.perform(() -> log.deleteRetiredFiles(nowMs.getAsLong()));
        OffsetAndEpoch older = latestSnapshotId().map(snapshots.ids()::lower).orElse(null);
        if (older == null) {
            return false;
        }
        if (log.logEndOffset() - log.logStartOffset() < keptRecordsMax) {
            earliestSnapshotId().ifPresent(first -> DiskAccess.perform(() -> snapshots.deleteBetween(first, older)));
            return false;
        }
        return deleteBeforeSnapshot(older);
    }

    @Override
    public void flush(boolean forceActiveSegment) {
        DiskAccess.perform(log::flush);
    }

    @Override
    public TopicPartition topicPartition() {
        return Topic.CLUSTER_METADATA_TOPIC_PARTITION;
    }

    @Override
    public Uuid topicId() {
        return Uuid.METADATA_TOPIC_ID;
    }

    @Override
    public Optional<RawSnapshotWriter> createNewSnapshot(OffsetAndEpoch id) {
        return id.offset() < log.logStartOffset() ? Optional.empty() : snapshots.create(id);
    }

    @Override
    public Optional<RawSnapshotWriter> createNewSnapshotUnchecked(OffsetAndEpoch id) {
        return snapshots.create(id);
    }

    @Override
    public Optional<RawSnapshotReader> readSnapshot(OffsetAndEpoch id) {
        return snapshots.read(id);
    }

    @Override
    public Optional<RawSnapshotReader> latestSnapshot() {
        return latestSnapshotId().flatMap(snapshots::read);
    }

    @Override
    public Optional<OffsetAndEpoch> latestSnapshotId() {
        return snapshots.ids().isEmpty()
                ? Optional.empty()
                : Optional.of(snapshots.ids().last());
    }

    @Override
    public Optional<OffsetAndEpoch> earliestSnapshotId() {
        return snapshots.ids().stream()
                .filter(id -> id.offset() >= log.logStartOffset())
                .findFirst();
    }

    @Override
    public void onSnapshotFrozen(OffsetAndEpoch id) {
        snapshots.ids().add(id);
    }

    @Override
    public void close() {
        DiskAccess.perform(log::close);
    }
}
