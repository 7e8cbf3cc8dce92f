package dev.millrace.streams.operator.relation;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.operator.Idleness;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.relation.store.HeapSizes;
import dev.millrace.streams.operator.relation.store.Member;
import dev.millrace.streams.operator.relation.store.RowBag;
import dev.millrace.streams.operator.relation.store.RowStore;
import dev.millrace.streams.operator.relation.store.StoreEntry;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.plan.relation.RowTimes;
import dev.millrace.streams.plan.relation.Rows;
import dev.millrace.streams.record.stored.SortKeys;
import dev.millrace.streams.record.stored.StoredRows;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/** Holds rows back until their session has ended. A time that may be the last of a session has a timer, which ends the session unless a row follows within the gap. */
final class FinalSessionOperator extends StatefulOperator {

    private final RelationStep.Sessions step;

    /** A timer is a row of the grouped columns and the time. */
    private final int[] timerColumns;

    private final int[] groupOfTimer;

    /** The latest row of each group that has changed since the last commit. */
    private final Map<RowBag, @Nullable Object[]> withoutTimer = new LinkedHashMap<>();

    FinalSessionOperator(OperatorSetup setup, RelationStep.Sessions step) {
        super(setup, step);
        this.step = step;
        this.timerColumns = IntStream.concat(IntStream.of(step.groups()), IntStream.of(step.time()))
                .toArray();
        this.groupOfTimer = IntStream.range(0, step.groups().length).toArray();
    }

    private RowBag group(@Nullable Object[] row, int[] columns) {
        return store.bag(store.key(Long.MAX_VALUE, 0, row, columns));
    }

    @Override
    void onChange(@Nullable Object[] row, long weight, long timestampMs) {
        Instant time = step.timeOf(row);
        if (!dropsAsLate(row, time.toEpochMilli() + 1, timestampMs)) {
            RowBag group = group(row, step.groups());
            group.add(Member.of(SortKeys.of(time), row), weight);
            hold(withoutTimer.containsKey(group) ? 0 : HeapSizes.MAP_ENTRY + HeapSizes.of(row));
            withoutTimer.merge(group, row, this::later);
        }
    }

    /** Returns the later row. The earlier one needs a timer only if it can end a session. */
    private @Nullable Object[] later(@Nullable Object[] one, @Nullable Object[] other) {
        boolean inOrder = step.timeOf(one).isBefore(step.timeOf(other));
        @Nullable Object[] earlier = inOrder ? one : other;
        @Nullable Object[] later = inOrder ? other : one;
        if (!step.connects(step.timeOf(earlier), step.timeOf(later))) {
            setTimer(earlier);
        }
        return later;
    }

    private void setTimer(@Nullable Object[] row) {
        byte[] timer = store.key(step.timeOf(row).toEpochMilli() + 1 + step.gapMs(), 0, row, timerColumns);
        store.set(store.entry(timer, StoreEntry.Plain::new), Rows.select(row, timerColumns));
    }

    @Override
    boolean sendPending(BooleanSupplier timeIsUp) {
        withoutTimer.values().forEach(this::setTimer);
        withoutTimer.clear();
        releaseHeld();
        return true;
    }

    @Override
    public void onIdle(Idleness idleness) {
        sendPending(idleness.timeIsUp());
        super.onIdle(idleness);
    }

    @Override
    void onDue(RowStore.Due entry) {
        @Nullable Object[] timer = StoredRows.read(entry.value(), 0);
        Instant last = RowTimes.toInstant(requireNonNull(timer[groupOfTimer.length]));
        RowBag group = group(timer, groupOfTimer);
        byte[] behind = SortKeys.of(last.plusNanos(1));
        Member next = group.first(behind);
        if (next != null && step.connects(last, step.timeOf(next.row()))) {
            return;
        }
        @Nullable
        Object[] bounds = step.bounds(requireNonNull(group.first(Bytes.EMPTY)).row(), last);
        group.scan(behind, false, member -> {
            send(Rows.concat(member.row(), bounds), member.copies, Math.max(0, entry.deadlineMs() - 1));
            group.add(member, -member.copies);
            return true;
        });
    }
}
