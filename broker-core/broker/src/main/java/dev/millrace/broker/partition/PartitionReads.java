package dev.millrace.broker.partition;

import dev.millrace.broker.log.AbortedTransaction;
import dev.millrace.broker.log.PartitionLog;
import dev.millrace.broker.log.ReplayedBatch;
import dev.millrace.broker.log.TimestampOffset;
import dev.millrace.broker.log.disk.LogCorruptException;
import dev.millrace.broker.log.epoch.EpochEndOffset;
import dev.millrace.broker.log.segment.LogSlice;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.errors.OffsetNotAvailableException;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves reads of a partition: records, offsets and leader epochs. Any thread. */
public final class PartitionReads {

    private static final Logger LOG = LoggerFactory.getLogger(PartitionReads.class);

    private final Partition partition;

    /** The last reported error, so that a client's retries do not flood the broker's log. */
    private volatile @Nullable String reportedDamage;

    PartitionReads(Partition partition) {
        this.partition = partition;
    }

    private long readableEnd(Leadership.Leading leading, IsolationLevel isolation) {
        long committed = partition.highWatermark();
        if (committed < leading.startOffset() && partition.image().replicas().size() > 1) {
            // The previous leader may have reported a higher offset (KIP-207).
            throw new OffsetNotAvailableException("The new leader's high watermark has not caught up yet.");
        }
        return isolation == IsolationLevel.READ_COMMITTED ? leading.log().lastStableOffset(committed) : committed;
    }

    /**
     * Reads the records from {@code offset} that the reader may see.
     *
     * @param maxBytes maximum size of the records; a single batch may be larger if {@code atLeastOneBatch} is set
     * @param knownLeaderEpoch the leader epoch that the reader knows, or {@link Partition#NO_EPOCH}
     * @param lastFetchedEpoch the epoch of the reader's record before {@code offset}, or {@link Partition#NO_EPOCH}
     *     (KIP-595)
     * @throws ApiException NOT_LEADER_OR_FOLLOWER, KAFKA_STORAGE_ERROR, FENCED_LEADER_EPOCH, UNKNOWN_LEADER_EPOCH,
     *     OFFSET_OUT_OF_RANGE; CORRUPT_MESSAGE when the batch is damaged on disk
     */
    public FetchedRecords read(
            long offset,
            int maxBytes,
            boolean atLeastOneBatch,
            IsolationLevel isolation,
            int knownLeaderEpoch,
            int lastFetchedEpoch) {
        return readFrom(
                partition.leading(knownLeaderEpoch),
                offset,
                maxBytes,
                atLeastOneBatch,
                ReadLimit.of(isolation),
                lastFetchedEpoch);
    }

    /** Reads up to the log end. Throws as {@link #read} does. */
    public FetchedRecords readForFollower(
            FollowerFetch fetch, int maxBytes, boolean atLeastOneBatch, int lastFetchedEpoch) {
        Leadership.Leading leading = partition.leading(fetch.leaderEpoch());
        if (fetch.replica() == partition.nodeId()
                || !partition.image().replicas().contains(fetch.replica())) {
            throw new NotLeaderOrFollowerException("Broker " + fetch.replica() + " is not a replica of the partition.");
        }
        return readFrom(leading, fetch.offset(), maxBytes, atLeastOneBatch, ReadLimit.LOG_END, lastFetchedEpoch);
    }

    /** Reads for a consumer while this broker is an in-sync follower. Only the leader may declare an offset out of range. */
    public FetchedRecords readOnFollower(
            long offset, int maxBytes, boolean atLeastOneBatch, IsolationLevel isolation, int knownLeaderEpoch) {
        try {
            return readFrom(
                    partition.following(knownLeaderEpoch),
                    offset,
                    maxBytes,
                    atLeastOneBatch,
                    ReadLimit.of(isolation),
                    Partition.NO_EPOCH);
        } catch (OffsetOutOfRangeException e) {
            throw new NotLeaderOrFollowerException("This follower does not have the offset " + offset + ".", e);
        }
    }

    /** Returns whether leader.replication.throttled.rate applies to a follower. */
    public boolean throttles(int follower) {
        return partition.config().throttledLeaders().contains(partition)
                && !partition.image().isr().contains(follower);
    }

    /** Returns whether a follower of this leader can serve a read from the offset. */
    public boolean followerHas(int follower, long offset) {
        return partition.replication().isr().hasOffset(follower, offset);
    }

    private FetchedRecords readFrom(
            Leadership.Serving serving,
            long offset,
            int maxBytes,
            boolean atLeastOneBatch,
            ReadLimit limit,
            int lastFetchedEpoch) {
        PartitionLog openLog = serving.log();
        // Read in this order, so that the last stable offset does not exceed the returned high watermark.
        long committed = partition.highWatermark();
        long stable = openLog.lastStableOffset(committed);
        long end = limit.choose(openLog.logEndOffset(), committed, stable);
        if (lastFetchedEpoch != Partition.NO_EPOCH) {
            EpochEndOffset diverging = divergence(serving, offset, lastFetchedEpoch);
            if (diverging != null) {
                requireEpochOf(serving, null);
                return new FetchedRecords(null, end, committed, stable, openLog.logStartOffset(), null, diverging);
            }
        }
        LogSlice records = null;
        try {
            records = openLog.read(offset, maxBytes, end, atLeastOneBatch);
            List<AbortedTransaction> aborted = limit == ReadLimit.LAST_STABLE_OFFSET
                    ? openLog.abortedTransactions(offset, records.nextOffset())
                    : null;
            requireEpochOf(serving, records);
            return new FetchedRecords(records, end, committed, stable, openLog.logStartOffset(), aborted, null);
        } catch (OffsetOutOfRangeException e) {
            requireEpochOf(serving, records);
            throw e;
        } catch (IOException e) {
            if (records != null) {
                records.close();
            }
            Leadership.Serving now = partition.servingOrNull();
            if (now != null && now.log() != openLog && now.leaderEpoch() == serving.leaderEpoch()) {
                // The partition has moved to another log directory in the meantime.
                return readFrom(now, offset, maxBytes, atLeastOneBatch, limit, lastFetchedEpoch);
            }
            throw unreadable(serving, e);
        }
    }

    /** Discards a read if its leader epoch has ended meanwhile: a truncation may have changed the log under it. */
    private void requireEpochOf(Leadership.Serving serving, @Nullable LogSlice records) {
        if (partition.image().leaderEpoch() != serving.leaderEpoch()) {
            if (records != null) {
                records.close();
            }
            throw Leadership.Absent.NOT_LEADER.error();
        }
    }

    /**
     * Returns the error for a failed read. As in Kafka, a damaged batch does not take the rest of the log out of
     * service; a failed disk does.
     */
    private ApiException unreadable(Leadership.Serving serving, IOException e) {
        if (!(e instanceof LogCorruptException)) {
            return partition.failed(serving, e);
        }
        String message = String.valueOf(e.getMessage());
        if (!message.equals(reportedDamage)) {
            reportedDamage = message;
            LOG.error("damaged records partition={} error={}", partition.id().topicPartition(), message);
        }
        return new CorruptRecordException(message);
    }

    /** The log knows only epochs with records. A past epoch after the last of them ends at the log end. */
    private static Optional<EpochEndOffset> endOf(Leadership.Serving serving, int epoch) {
        PartitionLog log = serving.log();
        // Read first, so that a concurrent first append of the present epoch is either seen below or not at all.
        long logEnd = log.logEndOffset();
        int latest = log.latestEpoch().orElse(epoch);
        Optional<EpochEndOffset> known = log.endOffsetForEpoch(epoch);
        return known.isEmpty() && epoch >= 0 && epoch < serving.leaderEpoch()
                ? Optional.of(new EpochEndOffset(latest, logEnd))
                : known;
    }

    private static @Nullable EpochEndOffset divergence(Leadership.Serving serving, long offset, int lastFetchedEpoch) {
        Optional<EpochEndOffset> end = endOf(serving, lastFetchedEpoch);
        if (end.isEmpty()) {
            throw new OffsetOutOfRangeException("The leader has no records of leader epoch " + lastFetchedEpoch + ".");
        }
        EpochEndOffset known = end.get();
        return known.leaderEpoch() < lastFetchedEpoch || known.endOffset() < offset ? known : null;
    }

    /** Returns the offset and leader epoch of the oldest record. Throws as {@link #read} does. */
    public TimestampOffset earliestOffset(int knownLeaderEpoch) {
        Leadership.Serving serving = partition.follower().standsIn()
                ? partition.following(knownLeaderEpoch)
                : partition.leading(knownLeaderEpoch);
        long start = serving.log().logStartOffset();
        // In an empty log the first record will have the current epoch.
        return new TimestampOffset(
                -1, start, serving.log().epochForOffset(start).orElse(serving.leaderEpoch()));
    }

    /** Returns the log end, for a follower. Throws as {@link #read} does. */
    public TimestampOffset logEnd(int knownLeaderEpoch) {
        Leadership.Leading leading = partition.leading(knownLeaderEpoch);
        return new TimestampOffset(-1, leading.log().logEndOffset(), leading.leaderEpoch());
    }

    /** Returns the end of the records that the reader may see. Throws as {@link #read} does. */
    public TimestampOffset latestOffset(IsolationLevel isolation, int knownLeaderEpoch) {
        Leadership.Leading leading = partition.leading(knownLeaderEpoch);
        return new TimestampOffset(-1, readableEnd(leading, isolation), leading.leaderEpoch());
    }

    /**
     * Returns the first readable record at or after {@code timestampMs}. May block on the disk. Throws as {@link #read}
     * does.
     */
    public Optional<TimestampOffset> offsetForTimestamp(
            long timestampMs, IsolationLevel isolation, int knownLeaderEpoch) {
        Leadership.Leading leading = partition.leading(knownLeaderEpoch);
        long end = readableEnd(leading, isolation);
        try {
            return leading.log().offsetForTimestamp(timestampMs).filter(found -> found.offset() < end);
        } catch (IOException e) {
            throw unreadable(leading, e);
        }
    }

    /** Returns the first record with the largest timestamp. May block on the disk. Throws as {@link #read} does. */
    public Optional<TimestampOffset> offsetOfMaxTimestamp(IsolationLevel isolation, int knownLeaderEpoch) {
        Leadership.Leading leading = partition.leading(knownLeaderEpoch);
        long end = readableEnd(leading, isolation);
        try {
            return leading.log().offsetOfMaxTimestamp().filter(found -> found.offset() < end);
        } catch (IOException e) {
            throw unreadable(leading, e);
        }
    }

    /**
     * Returns the largest known epoch that is not above {@code epoch}, and its end offset. Throws as {@link #read}
     * does.
     */
    public Optional<EpochEndOffset> endOffsetForEpoch(int epoch, int knownLeaderEpoch) {
        if (partition.follower().standsIn()) {
            // The end of this log need not be the end of the epoch. A consumer beyond it must not take that for a
            // truncation.
            PartitionLog log = partition.following(knownLeaderEpoch).log();
            return epoch < log.latestEpoch().orElse(epoch)
                    ? log.endOffsetForEpoch(epoch)
                    : Optional.of(new EpochEndOffset(epoch, Long.MAX_VALUE));
        }
        Leadership.Leading leading = partition.leading(knownLeaderEpoch);
        if (epoch == leading.leaderEpoch()) {
            return Optional.of(new EpochEndOffset(epoch, leading.log().logEndOffset()));
        }
        return endOf(leading, epoch);
    }

    /** Passes every batch of the log to a coordinator that is loading. Blocks on the disk. */
    public void replay(Consumer<ReplayedBatch> consumer) throws IOException {
        PartitionLog openLog = partition.leading().log();
        openLog.replay(openLog.logStartOffset(), consumer);
    }
}
