package dev.millrace.broker.coordination.transaction;

import dev.millrace.broker.coordinator.transaction.ProducerIdAndEpoch;
import dev.millrace.broker.coordinator.transaction.TransactionVersions;
import dev.millrace.broker.log.batch.TransactionalBatch;
import dev.millrace.broker.partition.Partition;
import dev.millrace.broker.partition.TransactionVerification;
import dev.millrace.broker.statemachine.Loop;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Verifies, before the batches of one request are appended, that their partitions belong to the producer's open
 * transaction (transaction verification, KIP-890). For producers of transaction.version 2, it adds the partitions to
 * the transaction instead, with a single request to the coordinator. Partitions that already have records of the
 * transaction need no verification.
 */
public final class RequestTransactionVerification {

    /** A partition whose verification needs the coordinator. */
    private record PendingVerification(Partition partition, TransactionVerification verification) {

        void settle(@Nullable ApiException refusal) {
            partition.loop().execute(() -> {
                if (refusal == null) {
                    partition.writes().verified(verification);
                } else {
                    partition.writes().notVerified(verification, refusal);
                }
            });
        }
    }

    private final TransactionVerifier verifier;
    private final String transactionalId;
    private final TransactionalBatch sample;
    private final short clientVersion;
    private final Function<Errors, ApiException> refusals;
    private final Queue<PendingVerification> pending = new ConcurrentLinkedQueue<>();

    /**
     * @param sample any of the batches; all have the same producer
     * @param refusals converts errors of the coordinator into errors that clients of this request understand
     */
    public RequestTransactionVerification(
            TransactionVerifier verifier,
            String transactionalId,
            TransactionalBatch sample,
            short clientVersion,
            Function<Errors, ApiException> refusals) {
        this.verifier = verifier;
        this.transactionalId = transactionalId;
        this.sample = sample;
        this.clientVersion = clientVersion;
        this.refusals = refusals;
    }

    /** Starts the verification. Each write proceeds or is refused on its partition's loop. Any thread. */
    public void start(Map<Loop, ? extends List<? extends TransactionalWrite>> writes) {
        AtomicInteger missing = new AtomicInteger(writes.size());
        writes.forEach((loop, ofLoop) -> loop.execute(() -> {
            ofLoop.forEach(this::check);
            if (missing.decrementAndGet() == 0) {
                verifyPending();
            }
        }));
    }

    private void check(TransactionalWrite write) {
        boolean raisesEpoch = clientVersion >= TransactionVersions.EPOCH_BUMP;
        TransactionalBatch batch = write.transactional();
        try {
            if (batch == null || !write.partition().writes().needsVerification(batch, raisesEpoch)) {
                write.proceed();
                return;
            }
        } catch (ApiException notLeading) {
            write.refuse(notLeading);
            return;
        }
        ResponseCallback<TransactionVerification> continuing =
                ResponseCallback.of(verified -> write.proceed(), write::refuse);
        TransactionVerification verification =
                write.partition().writes().awaitVerification(batch, raisesEpoch, continuing);
        if (verification != null) {
            pending.add(new PendingVerification(write.partition(), verification));
        }
    }

    private void verifyPending() {
        if (pending.isEmpty()) {
            return;
        }
        Set<TopicPartition> partitions = new HashSet<>();
        pending.forEach(each -> partitions.add(each.partition().id().topicPartition()));
        verifier.verify(
                transactionalId,
                new ProducerIdAndEpoch(sample.producerId(), sample.producerEpoch()),
                partitions,
                clientVersion,
                ResponseCallback.of(this::settle, this::refuse));
    }

    private void settle(Map<TopicPartition, Errors> outcomes) {
        for (PendingVerification each : pending) {
            Errors outcome = outcomes.get(each.partition().id().topicPartition());
            each.settle(refusal(outcome == null ? Errors.UNKNOWN_SERVER_ERROR : outcome));
        }
    }

    private void refuse(ApiException error) {
        ApiException refusal = refusals.apply(Errors.forException(error));
        pending.forEach(each -> each.settle(refusal));
    }

    private @Nullable ApiException refusal(Errors outcome) {
        return outcome == Errors.NONE ? null : refusals.apply(outcome);
    }
}
