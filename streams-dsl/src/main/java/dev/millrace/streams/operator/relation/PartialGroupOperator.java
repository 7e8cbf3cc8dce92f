package dev.millrace.streams.operator.relation;

import dev.millrace.rows.binary.BinaryOutput;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.plan.relation.AggregateCall;
import dev.millrace.streams.plan.relation.Rows;
import dev.millrace.streams.record.RelationBatch;
import dev.millrace.streams.record.stored.SortKeys;
import dev.millrace.streams.state.table.ByteKey;
import java.math.BigDecimal;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Aggregates the changes between two commits. Each commit sends all its groups, so it needs no store. */
final class PartialGroupOperator extends RelationOperator {

    // An estimate of a group's heap.
    private static final int GROUP_BYTES = 200;
    private static final int HEAP_PER_KEY_BYTE = 3;

    private final int[] columns;
    private final AggregateCall[] calls;
    private final boolean retracts;
    private final boolean takesBatches;
    private final BinaryOutput keys = new BinaryOutput();
    private Map<ByteKey, Group> groups = new LinkedHashMap<>();
    private final BatchAggregator batches;

    PartialGroupOperator(OperatorSetup setup, RelationStep.PartialAggregate step) {
        super(setup);
        this.columns = step.groups();
        this.retracts = step.retracts();
        this.calls = step.calls().toArray(AggregateCall[]::new);
        this.batches = new BatchAggregator(columns, calls);
        this.takesBatches = step.takesBatches();
    }

    @Override
    void onChange(@Nullable Object[] row, long weight, long timestampMs) {
        ByteKey key = keyOf(row);
        Group group = groups.get(key);
        if (group == null) {
            group = new Group(calls.length);
            group.columns = Rows.select(row, columns);
            groups.put(key, group);
            hold(GROUP_BYTES + group.objectBytes() + (long) HEAP_PER_KEY_BYTE * key.bytes().length);
        }
        group.rows += weight;
        group.timestampMs = timestampMs;
        for (int at = 0; at < calls.length; at++) {
            Object value = calls[at].valueOf(row);
            if (value != null) {
                hold(group.add(at, calls[at], value, weight));
            }
        }
    }

    /** The values in one part have one scale, if the whole group counts the scales. */
    private ByteKey keyOf(@Nullable Object[] row) {
        keys.begin(0);
        for (int column : columns) {
            SortKeys.write(row[column], keys);
        }
        for (AggregateCall call : calls) {
            if (call.keepsScales(retracts)) {
                keys.writeLong(call.valueOf(row) instanceof BigDecimal number ? number.scale() : 0);
            }
        }
        return new ByteKey(keys.finish());
    }

    @Override
    public long heldBytes() {
        return super.heldBytes() + batches.heldBytes();
    }

    @Override
    public boolean processBatch(RelationBatch batch) {
        return takesBatches && batches.add(batch, memory);
    }

    private void mergeBatched(Group part) {
        @Nullable Object[] key = Objects.requireNonNull(part.columns);
        Group group = groups.putIfAbsent(
                new ByteKey(SortKeys.of(key, IntStream.range(0, key.length).toArray())), part);
        if (group != null) {
            group.timestampMs = Math.max(group.timestampMs, part.timestampMs);
            group.merge(calls, part);
        }
    }

    @Override
    public boolean flush(BooleanSupplier timeIsUp) {
        return sendPending(timeIsUp);
    }

    @Override
    boolean sendPending(BooleanSupplier timeIsUp) {
        if (!batches.drain(this::mergeBatched, timeIsUp)) {
            return false;
        }
        Iterator<Group> unsent = groups.values().iterator();
        for (boolean goOn = true; goOn && unsent.hasNext(); goOn = !timeIsUp.getAsBoolean()) {
            Group group = unsent.next();
            unsent.remove();
            send(group.toRow(), 1, group.timestampMs);
        }
        if (groups.isEmpty()) {
            groups = new LinkedHashMap<>(); // An emptied map keeps its array.
            releaseHeld();
        }
        return groups.isEmpty();
    }
}
