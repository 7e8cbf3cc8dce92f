package dev.millrace.broker.partition;

import dev.millrace.broker.log.AppendResult;
import dev.millrace.broker.log.batch.AppendOrigin;
import dev.millrace.broker.log.batch.BatchBuilder;
import dev.millrace.broker.log.batch.TransactionalBatch;
import dev.millrace.broker.log.disk.DiskFullException;
import dev.millrace.broker.log.producer.ProducerStatus;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.jspecify.annotations.Nullable;

/**
 * Appends the batches of producers and coordinators and the end markers of transactions to a partition that this broker
 * leads. Verifies transactions before their first append. Partition's loop only.
 */
public final class PartitionWrites {

    /** Long enough for a producer to retry a batch that arrived just before this broker became the leader. */
    private static final long NEW_LEADER_MS = 2_000;

    private final Partition partition;
    private final PartitionReplication replication;
    private final PartitionListener listener;
    private final TransactionVerifications verifications = new TransactionVerifications();

    PartitionWrites(Partition partition, PartitionReplication replication, PartitionListener listener) {
        this.partition = partition;
        this.replication = replication;
        this.listener = listener;
    }

    /**
     * Appends a producer's batches. Answers at once or when the in-sync replicas have them, depending on {@code acks}.
     *
     * @param acks 0, 1, or -1 for all in-sync replicas
     * @param timeoutMs how long to wait for the replicas
     */
    public void append(ByteBuffer batches, short acks, long timeoutMs, ResponseCallback<AppendResult> callback) {
        AppendResult result;
        try {
            Leadership.Leading leading = partition.leading();
            if (acks == PartitionReplication.ACKS_ALL) {
                requireEnoughReplicas(partition.minIsr());
            }
            requireFirstBatchFirst(leading, batches);
            result = appendOf(TransactionalBatch.of(batches), leading, batches);
        } catch (ApiException e) {
            callback.fail(e);
            return;
        }
        replication.acknowledge(result, acks, timeoutMs, callback);
    }

    /**
     * Keeps a producer's second batch from overtaking its refused first batch. The log accepts any sequence number from an
     * unknown producer, and would then reject the first batch for good.
     */
    private void requireFirstBatchFirst(Leadership.Leading leading, ByteBuffer batches) {
        if (partition.cluster() != null
                && partition.loop().nowMs() - leading.sinceMs() < NEW_LEADER_MS
                && leading.log().continuesUnknownSequence(batches)) {
            throw new NotLeaderOrFollowerException(
                    "This broker has just become the leader, and lacks the producer's earlier batches.");
        }
    }

    private void requireEnoughReplicas(int required) {
        if (replication.isCutOff()) {
            throw PartitionReplication.cutOffError();
        }
        List<Integer> isr = partition.image().isr();

        if (isr.size() < required) {
            throw new NotEnoughReplicasException("The size of the current ISR " + isr
                    + " is insufficient to satisfy the min.isr requirement of " + required + " for partition "
                    + partition.id().topicPartition());
        }
    }

    private AppendResult appendOf(
            @Nullable TransactionalBatch transactional, Leadership.Leading leading, ByteBuffer batches) {
        if (transactional == null) {
            return appendRecords(leading, batches, AppendOrigin.CLIENT);
        }
        if (partition.config().verifiesTransactions()) {
            verifications.require(transactional, leading.log());
        }
        AppendResult result = appendRecords(leading, batches, AppendOrigin.CLIENT);
        if (!result.duplicate()) {
            verifications.onAppended(transactional);
        }
        return result;
    }

    /**
     * Returns whether the transaction coordinator must first verify the batch's transaction (KIP-890). A transaction
     * that already has records here needs no verification.
     *
     * @param raisesEpoch whether the producer uses transaction.version 2, where it does not announce partitions
     * @throws ApiException when this broker does not lead the partition
     */
    public boolean needsVerification(TransactionalBatch batch, boolean raisesEpoch) {
        if (replication.isCutOff()) {
            // A coordinator on this broker may be outdated too, and would fence a producer with a newer epoch.
            throw PartitionReplication.cutOffError();
        }
        return !partition.leading().log().isInTransaction(batch.producerId(), batch.producerEpoch())
                && !verifications.isVerified(batch)
                && (raisesEpoch || partition.config().verifiesTransactions());
    }

    /**
     * Waits until the batch's transaction is verified. Callbacks run in order of arrival.
     *
     * @param callback answered when the batch may be appended
     * @return the verification that the caller must complete with {@link #verified} or {@link #notVerified}; null if
     *     another caller already does
     */
    public @Nullable TransactionVerification awaitVerification(
            TransactionalBatch batch, boolean raisesEpoch, ResponseCallback<TransactionVerification> callback) {
        return verifications.await(batch, raisesEpoch, callback);
    }

    /** Completes a verification: the transaction includes the partition, and waiting batches may be appended. */
    public void verified(TransactionVerification verification) {
        verification.succeed();
    }

    /** Fails a verification: the transaction does not include the partition, or the coordinator could not tell. */
    public void notVerified(TransactionVerification verification, ApiException error) {
        verifications.onFailed(verification, error);
    }

    /**
     * Appends a coordinator's own records, in the leader epoch in which the coordinator created them.
     *
     * @throws ApiException when the leader epoch has ended or the log rejects the records; nothing was appended
     */
    public AppendResult appendOwn(ByteBuffer batches, int leaderEpoch) {
        Leadership.Leading leading = partition.leading();
        if (leading.leaderEpoch() != leaderEpoch) {
            throw new NotLeaderOrFollowerException("The leader epoch " + leaderEpoch + " has ended.");
        }
        requireEnoughReplicas(replication.minIsr());
        List<TransactionalBatch> transactional = TransactionalBatch.allOf(batches);
        if (partition.config().verifiesTransactions()) {
            transactional.forEach(batch -> verifications.require(batch, leading.log()));
        }
        AppendResult result = appendRecords(leading, batches, AppendOrigin.COORDINATOR);
        transactional.forEach(verifications::onAppended);
        return result;
    }

    /**
     * Ends the producer's transaction on this partition: appends the marker and notifies the listener.
     *
     * @param raisesEpoch whether the transaction ended under transaction.version 2. Its marker then has a higher epoch
     *     than its records; a marker with the same epoch is a late one of an earlier transaction (KIP-1228).
     * @throws ApiException when this broker does not lead or the log rejects the marker; nothing was appended
     */
    public AppendResult endTransaction(
            long producerId, short producerEpoch, int coordinatorEpoch, boolean committed, boolean raisesEpoch) {
        Leadership.Leading leading = partition.leading();
        if (raisesEpoch && leading.log().isInTransaction(producerId, producerEpoch)) {
            throw new InvalidProducerEpochException("The marker of producer " + producerId + " has the epoch "
                    + producerEpoch + " of the transaction that is open in "
                    + partition.id().topicPartition()
                    + "; it belongs to an earlier transaction");
        }
        requireEnoughReplicas(replication.minIsr());
        ByteBuffer marker = BatchBuilder.endTransactionMarker(
                partition.loop().nowMs(), producerId, producerEpoch, coordinatorEpoch, committed);
        AppendResult result = append(leading, marker, AppendOrigin.COORDINATOR);
        verifications.onMarker(producerId, producerEpoch);
        listener.onTransactionEnded(partition, producerId, producerEpoch, committed);
        return result;
    }

    /**
     * Like {@link #endTransaction(long, short, int, boolean, boolean)}, but answers when the in-sync replicas have the
     * marker.
     */
    public void endTransaction(
            long producerId,
            short producerEpoch,
            int coordinatorEpoch,
            boolean committed,
            boolean raisesEpoch,
            long timeoutMs,
            ResponseCallback<AppendResult> callback) {
        AppendResult result;
        try {
            result = endTransaction(producerId, producerEpoch, coordinatorEpoch, committed, raisesEpoch);
        } catch (ApiException e) {
            callback.fail(e);
            return;
        }
        replication.acknowledge(result, PartitionReplication.ACKS_ALL, timeoutMs, callback);
    }

    /** Appends and counts batches that are no markers. */
    private AppendResult appendRecords(Leadership.Leading leading, ByteBuffer batches, AppendOrigin origin) {
        int bytes = batches.remaining();
        AppendResult result = append(leading, batches, origin);
        if (!result.duplicate()) {
            partition.traffic().add(Traffic.Count.RECORDS_IN, result.lastOffset() - result.baseOffset() + 1);
            partition.traffic().add(Traffic.Count.BYTES_IN, bytes);
        }
        return result;
    }

    private AppendResult append(Leadership.Leading leading, ByteBuffer batches, AppendOrigin origin) {
        int bytes = batches.remaining();
        AppendResult result;
        try {
            result = leading.log()
                    .append(
                            batches,
                            origin,
                            leading.leaderEpoch(),
                            partition.loop().nowMs());
        } catch (ApiException e) {
            throw e;
        } catch (DiskFullException e) {
            // Nothing was appended and reads still work; the producer retries.
            throw partition.onDiskFull(e);
        } catch (IOException | RuntimeException e) {
            // After a bug or a disk failure the log's state in memory is unknown, so it must be reopened.
            throw partition.failed(leading, e);
        }
        partition.onSpace();
        if (!result.duplicate()) {
            replication.onAppended(leading, bytes);
        }
        return result;
    }

    /** Returns the producers that the log of a leader or a follower tracks. */
    public List<ProducerStatus> activeProducers() {
        return partition.serving().log().activeProducers();
    }

    /** Fails waiting verifications, so that producers verify with the next leader. */
    void endEpoch(ApiException error) {
        verifications.endEpoch(error);
    }
}
