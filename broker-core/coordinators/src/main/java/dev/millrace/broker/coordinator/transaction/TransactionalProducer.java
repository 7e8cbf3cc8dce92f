package dev.millrace.broker.coordinator.transaction;

import static dev.millrace.broker.coordinator.transaction.ProducerIdAndEpoch.NO_EPOCH;
import static dev.millrace.broker.coordinator.transaction.ProducerIdAndEpoch.NO_ID;

import org.jspecify.annotations.Nullable;

/**
 * The current producer of a transactional id. Other epochs are fenced.
 *
 * @param lastEpoch the epoch from which the producer was bumped to this one (KIP-360, KIP-890); identifies a retry. -1
 *     without one. Not in the log, as in Kafka: a retry is fenced if the coordinator changed meanwhile
 * @param previousId the previous producer id; -1 without one
 * @param timeoutMs the client's {@code transaction.timeout.ms}
 * @param next the id and epoch for the next transaction, if the current one exhausts the epochs (KIP-890); else {@link
 *     ProducerIdAndEpoch#NONE}
 * @param clientVersion the client's level of {@code transaction.version} when it last ended a transaction
 */
record TransactionalProducer(
        long id,
        short epoch,
        short lastEpoch,
        long previousId,
        int timeoutMs,
        ProducerIdAndEpoch next,
        short clientVersion) {

    /** The last epoch for clients. One more is reserved, so that a producer can always be fenced. */
    private static final short EPOCH_MAX = Short.MAX_VALUE - 1;

    static TransactionalProducer first(long id, int timeoutMs) {
        return new TransactionalProducer(
                id, (short) 0, NO_EPOCH, NO_ID, timeoutMs, ProducerIdAndEpoch.NONE, TransactionVersions.CLASSIC);
    }

    static boolean isExhausted(short epoch) {
        return epoch >= EPOCH_MAX;
    }

    /** Returns whether the end of a transaction needs a new producer id. */
    boolean needsNewIdToEnd(short transactionVersion) {
        return TransactionVersions.bumpsEpoch(transactionVersion) && isExhausted();
    }

    boolean isExhausted() {
        return isExhausted(epoch);
    }

    ProducerIdAndEpoch idAndEpoch() {
        return new ProducerIdAndEpoch(id, epoch);
    }

    /** Returns whether this producer is {@code earlier} after the end of a transaction or after it was fenced. */
    boolean isSuccessorOf(ProducerIdAndEpoch earlier) {
        return (id == earlier.id() && epoch == earlier.epoch() + 1)
                || (previousId == earlier.id() && earlier.epoch() == EPOCH_MAX && epoch == 0);
    }

    /** Returns the id and epoch for the next transaction, also while the current one is ending. */
    ProducerIdAndEpoch nextIdAndEpoch() {
        return next.id() == NO_ID ? idAndEpoch() : next;
    }

    /** Returns the producer after another client took over, which fences the former one. */
    TransactionalProducer takenOver(int newTimeoutMs) {
        return withEpoch((short) (epoch + 1), NO_EPOCH, newTimeoutMs);
    }

    /** Returns the same producer after an error, with the next epoch. */
    TransactionalProducer bumped(int newTimeoutMs) {
        return withEpoch((short) (epoch + 1), epoch, newTimeoutMs);
    }

    /** Returns the producer for a retry of {@link #bumped}: the epoch stays. */
    TransactionalProducer bumpRetried(int newTimeoutMs) {
        return withEpoch(epoch, lastEpoch, newTimeoutMs);
    }

    TransactionalProducer speaking(short transactionVersion) {
        return new TransactionalProducer(id, epoch, lastEpoch, previousId, timeoutMs, next, transactionVersion);
    }

    /**
     * Returns the producer while it ends its transaction. From {@code transaction.version} 2 on it gets the next epoch,
     * so that late writes cannot reach the next transaction.
     *
     * @param newId an unused producer id; null unless {@link #needsNewIdToEnd}
     */
    TransactionalProducer ending(short transactionVersion, @Nullable Long newId) {
        if (!TransactionVersions.bumpsEpoch(transactionVersion)) {
            return speaking(TransactionVersions.CLASSIC);
        }
        ProducerIdAndEpoch rotated = newId == null ? ProducerIdAndEpoch.NONE : new ProducerIdAndEpoch(newId, (short) 0);
        return new TransactionalProducer(id, (short) (epoch + 1), epoch, id, timeoutMs, rotated, transactionVersion);
    }

    /** Returns the producer after all partitions have their markers. */
    TransactionalProducer ended() {
        return next.id() == NO_ID
                ? this
                : new TransactionalProducer(
                        next.id(), next.epoch(), lastEpoch, id, timeoutMs, ProducerIdAndEpoch.NONE, clientVersion);
    }

    /** Returns the producer with an epoch that no client gets, which fences the current client. */
    TransactionalProducer fenced() {
        return withEpoch((short) Math.min(epoch + 1, Short.MAX_VALUE), NO_EPOCH, timeoutMs);
    }

    /** Returns the producer with a new id, because the epochs of the old one are exhausted. */
    TransactionalProducer rotated(long newId, int newTimeoutMs, boolean bySameProducer) {
        return new TransactionalProducer(
                newId,
                (short) 0,
                bySameProducer ? epoch : NO_EPOCH,
                id,
                newTimeoutMs,
                ProducerIdAndEpoch.NONE,
                clientVersion);
    }

    private TransactionalProducer withEpoch(short newEpoch, short newLastEpoch, int newTimeoutMs) {
        return new TransactionalProducer(
                id, newEpoch, newLastEpoch, id, newTimeoutMs, ProducerIdAndEpoch.NONE, clientVersion);
    }
}
