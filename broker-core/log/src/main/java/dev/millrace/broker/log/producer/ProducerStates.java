package dev.millrace.broker.log.producer;

import dev.millrace.broker.log.batch.AppendOrigin;
import dev.millrace.broker.log.batch.BatchHeader;
import dev.millrace.broker.log.batch.EndTxnMarker;
import dev.millrace.broker.log.index.AbortedTransactions;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.InvalidTxnStateException;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.apache.kafka.common.errors.TransactionCoordinatorFencedException;
import org.jspecify.annotations.Nullable;

/**
 * Owns the producer states and transactions of a log. Rejects batches that are out of sequence or fenced, recognises
 * retries and tracks the first unstable offset. The state depends only on the batches and their order, so followers and
 * recovery reach the same state. Loop only, except {@link #firstUnstableOffset}.
 */
public final class ProducerStates {
    /** The first unstable offset if all transactions are complete. */
    static final long ALL_STABLE = Long.MAX_VALUE;

    private final String log;
    private final Map<Long, ProducerState> producers = new HashMap<>(2);

    /** The producers of open transactions, by first offset. */
    private final TreeMap<Long, Long> open = new TreeMap<>();

    /** The marker offsets of transactions that have ended but are not below the high watermark yet, by first offset. */
    private final TreeMap<Long, Long> ended = new TreeMap<>();

    private volatile long firstUnstableOffset = ALL_STABLE;

    public ProducerStates(String log) {
        this.log = log;
    }

    /** The position of a batch that is already in the log. */
    public record Duplicate(long firstOffset, long lastOffset, long timestampMs) {}

    /**
     * Checks whether the batch may be appended, without changing any state.
     *
     * @return the position of the batch in the log if it is a retry, or null
     */
    @Nullable
    public Duplicate check(ByteBuffer buffer, int at, AppendOrigin origin) {
        long producerId = BatchHeader.producerId(buffer, at);
        if (producerId == BatchHeader.NO_PRODUCER_ID || origin == AppendOrigin.REPLICATION) {
            return null;
        }
        ProducerState known = producers.get(producerId);
        if (known == null) {
            // An unknown producer may start at any sequence number, because its earlier batches may have been deleted
            // (KIP-360).
            return null;
        }
        short epoch = BatchHeader.producerEpoch(buffer, at);
        if (origin == AppendOrigin.CLIENT) {
            long slot =
                    known.findBatch(epoch, BatchHeader.baseSequence(buffer, at), BatchHeader.lastSequence(buffer, at));
            if (slot != ProducerState.NOT_FOUND) {
                return new Duplicate(known.firstOffset(slot), known.lastOffset(slot), known.timestamp(slot));
            }
        }
        if (epoch < known.epoch()) {
            throw new InvalidProducerEpochException("producer " + producerId + " wrote to " + log + " with epoch "
                    + epoch + ", but its current epoch is " + known.epoch());
        }
        if (BatchHeader.isControl(buffer, at)) {
            EndTxnMarker marker = EndTxnMarker.read(buffer, at);
            if (marker != null && marker.coordinatorEpoch() < known.coordinatorEpoch()) {
                throw new TransactionCoordinatorFencedException("coordinator epoch " + marker.coordinatorEpoch()
                        + " for producer " + producerId + " in " + log + " is older than the current one, "
                        + known.coordinatorEpoch());
            }
            return null;
        }
        if (origin == AppendOrigin.CLIENT) {
            checkSequence(known, epoch, BatchHeader.baseSequence(buffer, at));
        }
        if (known.isInTransaction() && !BatchHeader.isTransactional(buffer, at)) {
            throw new InvalidTxnStateException("producer " + producerId + " wrote to " + log
                    + " outside its transaction, which started at offset " + known.transactionStart());
        }
        return null;
    }

    private void checkSequence(ProducerState known, short epoch, int first) {
        if (epoch != known.epoch()) {
            if (first != 0 && known.epoch() != BatchHeader.NO_EPOCH) {
                throw new OutOfOrderSequenceException("producer " + known.producerId() + " started epoch " + epoch
                        + " in " + log + " with sequence " + first + " instead of 0");
            }
            return;
        }
        int last = known.lastSequence();
        boolean inOrder = first == last + 1L || (first == 0 && last == Integer.MAX_VALUE);
        if (!inOrder) {
            throw new OutOfOrderSequenceException(
                    "producer " + known.producerId() + " sent sequence " + first + " to " + log + " after " + last);
        }
    }

    /**
     * Updates the state with an appended batch. Accepts every batch, because it is already in the log.
     *
     * @return the transaction aborted by this batch, for the index; null otherwise
     */
    public AbortedTransactions.@Nullable Entry apply(ByteBuffer buffer, int at, @Nullable EndTxnMarker marker) {
        long producerId = BatchHeader.producerId(buffer, at);
        if (producerId == BatchHeader.NO_PRODUCER_ID) {
            return null;
        }
        ProducerState state = producers.computeIfAbsent(producerId, ProducerState::new);
        if (BatchHeader.isControl(buffer, at)) {
            return marker == null ? null : end(state, buffer, at, marker);
        }
        int offsetDelta = BatchHeader.lastOffsetDelta(buffer, at);
        long firstOffset = BatchHeader.baseOffset(buffer, at);
        state.onBatch(
                BatchHeader.producerEpoch(buffer, at),
                BatchHeader.lastSequence(buffer, at),
                firstOffset + offsetDelta,
                offsetDelta,
                BatchHeader.maxTimestamp(buffer, at));
        if (BatchHeader.isTransactional(buffer, at) && !state.isInTransaction()) {
            state.onTransactionStart(firstOffset);
            open.put(firstOffset, producerId);
            publishFirstUnstable();
        }
        return null;
    }

    private AbortedTransactions.@Nullable Entry end(
            ProducerState state, ByteBuffer buffer, int at, EndTxnMarker marker) {
        long start = state.transactionStart();
        long markerOffset = BatchHeader.lastOffset(buffer, at);
        state.onMarker(
                BatchHeader.producerEpoch(buffer, at), marker.coordinatorEpoch(), BatchHeader.maxTimestamp(buffer, at));
        if (start == ProducerState.NOT_IN_TRANSACTION) {
            return null;
        }
        open.remove(start);
        ended.put(start, markerOffset);
        publishFirstUnstable();
        if (marker.committed()) {
            return null;
        }
        long lastStable = open.isEmpty() ? markerOffset + 1 : open.firstKey();
        return new AbortedTransactions.Entry(state.producerId(), start, markerOffset, lastStable);
    }

    /** Returns the first offset of an incomplete transaction, or {@link #ALL_STABLE}. Any thread. */
    public long firstUnstableOffset() {
        return firstUnstableOffset;
    }

    public void onHighWatermark(long highWatermark) {
        if (!ended.isEmpty() && ended.values().removeIf(markerOffset -> markerOffset < highWatermark)) {
            publishFirstUnstable();
        }
    }

    private void publishFirstUnstable() {
        long firstOpen = open.isEmpty() ? ALL_STABLE : open.firstKey();
        long firstEnded = ended.isEmpty() ? ALL_STABLE : ended.firstKey();
        firstUnstableOffset = Math.min(firstOpen, firstEnded);
    }

    /** Removes producers that were idle for producer.id.expiration.ms, except those with an open transaction. */
    public void expire(long nowMs, long expirationMs) {
        producers.values().removeIf(state -> !state.isInTransaction() && nowMs - state.lastTimestamp() >= expirationMs);
    }

    void restore(ProducerState state) {
        producers.put(state.producerId(), state);
        if (state.isInTransaction()) {
            open.put(state.transactionStart(), state.producerId());
            publishFirstUnstable();
        }
    }

    public void clear() {
        producers.clear();
        open.clear();
        ended.clear();
        publishFirstUnstable();
    }

    public Collection<ProducerState> all() {
        return producers.values();
    }

    public boolean isInTransaction(long producerId, short epoch) {
        ProducerState state = producers.get(producerId);
        return state != null && state.isInTransaction() && state.epoch() == epoch;
    }

    public boolean hasSequence(long producerId, short epoch, int sequence) {
        ProducerState state = producers.get(producerId);
        return state != null && state.epoch() == epoch && sequence <= state.lastSequence();
    }

    public boolean isKnown(long producerId) {
        return producers.containsKey(producerId);
    }

    /** Returns the last record of each producer. A cleaning must retain their batches. */
    public Map<Long, LastRecord> lastRecords() {
        Map<Long, LastRecord> lastRecords = new HashMap<>(2 * producers.size());
        for (ProducerState state : producers.values()) {
            lastRecords.put(state.producerId(), new LastRecord(state.lastDataOffset(), state.epoch()));
        }
        return lastRecords;
    }

    public long openTransaction(long producerId) {
        ProducerState state = producers.get(producerId);
        return state == null ? ProducerState.NOT_IN_TRANSACTION : state.transactionStart();
    }

    public List<ProducerStatus> statuses() {
        List<ProducerStatus> statuses = new ArrayList<>(producers.size());
        for (ProducerState state : producers.values()) {
            statuses.add(new ProducerStatus(
                    state.producerId(),
                    state.epoch(),
                    state.lastSequence(),
                    state.lastTimestamp(),
                    state.coordinatorEpoch(),
                    state.transactionStart()));
        }
        return statuses;
    }
}
