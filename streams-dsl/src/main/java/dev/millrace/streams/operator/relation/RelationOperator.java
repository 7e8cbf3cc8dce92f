package dev.millrace.streams.operator.relation;

import dev.millrace.streams.errors.DeliveryException;
import dev.millrace.streams.errors.RecordFailedException;
import dev.millrace.streams.operator.MemoryAccount;
import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.Origin;
import dev.millrace.streams.record.UnfitValueException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.jspecify.annotations.Nullable;

/** Receives and sends the changes of relations. */
abstract class RelationOperator extends Operator {

    final MemoryAccount memory;
    private long heldBytes;

    /** The number of calls of {@link #emit} that have yet to return. */
    private int emitting;

    RelationOperator(OperatorSetup setup) {
        super(setup);
        this.memory = context.memory();
    }

    abstract void onChange(@Nullable Object[] row, long weight, long timestampMs);

    @Override
    public final void process(Object key, Object value, long timestampMs) {
        try {
            memory.relieve(this);
            onChange((Object[]) value, (Long) key, timestampMs);
        } catch (RecordFailedException | DeliveryException e) {
            throw e;
        } catch (RuntimeException e) {
            // No policy may skip this: the state is half changed.
            throw new RecordFailedException("Operator '" + name + "' failed: " + e, e);
        }
    }

    final void send(@Nullable Object[] row, long weight, long timestampMs) {
        emit(weight, row, timestampMs);
    }

    final void emit(@Nullable Object key, @Nullable Object value, long timestampMs) {
        emitting++;
        forward(key, value, timestampMs);
        emitting--;
    }

    /** Returns whether an operator downstream is at work for this one, which is therefore in the middle of a change or a flush. */
    final boolean isEmitting() {
        return emitting > 0;
    }

    /** Counts memory that the operator takes for pending results. A negative number frees it. */
    final void hold(long bytes) {
        heldBytes += bytes;
        memory.onGrowth(Math.max(0, bytes));
    }

    final void releaseHeld() {
        heldBytes = 0;
    }

    @Override
    public long heldBytes() {
        return heldBytes;
    }

    /** Sends the results that the operator has combined since the last call. Returns false if the time was up before. */
    boolean sendPending(BooleanSupplier timeIsUp) {
        return true;
    }

    @Override
    public long spillableBytes(boolean maySend) {
        return maySend ? heldBytes() : 0;
    }

    /** Sends the pending results as a flush does: they are not those of the current record. */
    @Override
    public void spill(boolean maySend) {
        if (maySend && heldBytes() > 0) {
            Origin origin = context.origin();
            context.setOrigin(Origin.NONE);
            sendPending(() -> false);
            context.setOrigin(origin);
        }
    }

    /** Sends the change of one row, if it is one. Null is no row. */
    final void replace(@Nullable Object @Nullable [] before, @Nullable Object @Nullable [] after, long timestampMs) {
        if (Arrays.deepEquals(before, after)) {
            return;
        }
        if (before != null) {
            send(before, -1, timestampMs);
        }
        if (after != null) {
            send(after, 1, timestampMs);
        }
    }

    /** Applies the failure policy to a row that has no result. */
    final void onBadRow(@Nullable Object[] row, UnfitValueException cause) {
        Origin origin = context.origin();
        if (origin.record() == null) {
            // The dead letter of a computed row has its values.
            byte[] text = Arrays.deepToString(row).getBytes(StandardCharsets.UTF_8);
            var record = new ConsumerRecord<byte[], byte[]>(
                    Origin.NO_TOPIC,
                    0,
                    -1,
                    context.wallClockMs(),
                    TimestampType.CREATE_TIME,
                    ConsumerRecord.NULL_SIZE,
                    text.length,
                    null,
                    text,
                    new RecordHeaders(),
                    Optional.empty());
            context.setOrigin(new Origin(record, null, origin.timestampMs(), origin.sourceTimeMs()));
        }
        context.processingFailed(name, null, row, cause);
        context.setOrigin(origin);
    }

    /** Tests a join's condition. A pair for which it fails does not match, and is reported when it is added. */
    final boolean matches(@Nullable Predicate<@Nullable Object[]> condition, @Nullable Object[] pair, long weight) {
        try {
            return condition == null || condition.test(pair);
        } catch (UnfitValueException e) {
            if (weight > 0) {
                onBadRow(pair, e);
            }
            return false;
        }
    }
}
