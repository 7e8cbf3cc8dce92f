package dev.millrace.streams.operator.relation;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.errors.RecordFailedException;
import dev.millrace.streams.operator.CommittedLong;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.relation.store.Member;
import dev.millrace.streams.operator.relation.store.StoreEntry;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.plan.relation.Rows;
import dev.millrace.streams.record.UnfitValueException;
import dev.millrace.streams.record.stored.SortKeys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Adds a column that depends on {@code now()}. The rows are sorted by the value that is compared with the present one. When that moves, a sweep
 * visits the rows between its old and its new place, or without a comparison all rows. A long sweep is deferred work for several commits.
 */
final class TimedOperator extends StatefulOperator {
    // The parts of the store.
    private static final int ROWS = 0;
    private static final int SWEEP = 1;

    private static final int ROWS_PER_COMMIT = 20_000;

    /**
     * A move of the present value.
     *
     * @param next the id of the first row that was last sent with the old value; null if the sweep is done
     */
    private record Sweep(@Nullable Object from, @Nullable Object to, byte @Nullable [] next) {}

    private final RelationStep.Timed step;
    private final RelationStep.@Nullable Comparison comparison;
    private final byte[] rowsKey;
    private final CommittedLong deferred;

    /** Null until the store is read. */
    private @Nullable Sweep sweep;

    private int credit = ROWS_PER_COMMIT;

    TimedOperator(OperatorSetup setup, RelationStep.Timed step) {
        super(setup, step);
        this.step = step;
        this.comparison = step.comparison();
        this.rowsKey = store.key(ROWS);
        this.deferred = setup.committedLong(step.state().store(), CommittedLong.DEFERRED_TAG, 0);
    }

    @Override
    void onChange(@Nullable Object[] row, long weight, long timestampMs) {
        byte[] order =
                comparison == null ? Bytes.EMPTY : sortKey(comparison.subject().apply(row));
        if (order == null) {
            send(Rows.append(row, null), weight, timestampMs);
            return;
        }
        Member member = Member.of(order, row);
        Sweep current = sweep();
        Object present =
                current.next == null || Arrays.compareUnsigned(member.id, current.next) < 0 ? current.to : current.from;
        if (!isFinal(order, present)) {
            store.bag(rowsKey).add(member, weight);
        }
        send(resultOf(row, order, present), weight, timestampMs);
    }

    private @Nullable Object[] resultOf(@Nullable Object[] row, byte[] order, @Nullable Object present) {
        return comparison == null || present == null
                ? Rows.append(row, present)
                : Rows.append(row, comparison.holds().test(compare(order, present)));
    }

    private boolean isFinal(byte[] order, @Nullable Object present) {
        return comparison != null && comparison.rises() && present != null && compare(order, present) < 0;
    }

    private static int compare(byte[] order, Object present) {
        return Arrays.compareUnsigned(order, sortKey(present));
    }

    private static byte @Nullable [] sortKey(@Nullable Object value) {
        return value == null ? null : SortKeys.of(value);
    }

    @Override
    public void afterStep() {
        if (deferred.get() > 0) {
            context.requestCommit();
        }
    }

    @Override
    public void beforeCommit() {
        credit = ROWS_PER_COMMIT;
    }

    @Override
    boolean sendPending(BooleanSupplier timeIsUp) {
        continueSweep();
        Object present = present();
        if (sweep().next == null && !Objects.deepEquals(sweep().to, present)) {
            save(new Sweep(sweep().to, present, Bytes.EMPTY));
            continueSweep();
        }
        deferred.set(sweep().next == null ? 0 : 1);
        return true;
    }

    private void continueSweep() {
        Sweep current = sweep();
        if (current.next == null) {
            return;
        }
        byte[] next = null;
        for (Member member : nextRows(current, current.next)) {
            if (credit == 0) {
                next = member.id;
            } else {
                credit--;
                move(member, current);
            }
        }
        save(new Sweep(current.from, current.to, next));
    }

    /** Returns as many rows as the credit allows, and one more. */
    private List<Member> nextRows(Sweep current, byte[] next) {
        List<byte[]> bounds = comparison == null || current.from == null || current.to == null
                ? List.of()
                : Stream.of(SortKeys.of(current.from), SortKeys.of(current.to))
                        .sorted(Arrays::compareUnsigned)
                        .toList();
        List<Member> found = new ArrayList<>();
        store.bag(rowsKey).scan(next.length > 0 || bounds.isEmpty() ? next : bounds.get(0), true, member -> {
            if (!bounds.isEmpty() && Arrays.compareUnsigned(member.order(), bounds.get(1)) > 0) {
                return false;
            }
            found.add(member);
            return found.size() <= credit;
        });
        return found;
    }

    private void move(Member member, Sweep current) {
        byte[] order = member.order();
        @Nullable Object[] before = resultOf(member.row(), order, current.from);
        @Nullable Object[] after = resultOf(member.row(), order, current.to);
        if (!Arrays.deepEquals(before, after)) {
            send(before, -member.copies, context.queryTimeMs());
            send(after, member.copies, context.queryTimeMs());
        }
        if (isFinal(order, current.to)) {
            store.bag(rowsKey).add(member, -member.copies);
        }
    }

    private @Nullable Object present() {
        try {
            return step.present().apply(context.queryTimeMs());
        } catch (UnfitValueException e) {
            // No policy may skip this, since it concerns all rows.
            throw new RecordFailedException("'" + name + "' has no value at this time: " + e.getMessage(), e);
        }
    }

    private Sweep sweep() {
        if (sweep == null) {
            @Nullable Object[] stored = storedSweep().row;
            save(
                    stored == null
                            ? new Sweep(null, present(), null)
                            : new Sweep(stored[0], stored[1], (byte[]) stored[2]));
        }
        return requireNonNull(sweep);
    }

    private void save(Sweep next) {
        sweep = next;
        store.set(storedSweep(), new Object[] {next.from, next.to, next.next});
    }

    private StoreEntry.Plain storedSweep() {
        return store.entry(store.key(SWEEP), StoreEntry.Plain::new);
    }
}
