package dev.millrace.streams.operator.relation;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.errors.RecordFailedException;
import dev.millrace.streams.operator.CommittedLong;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.relation.store.Member;
import dev.millrace.streams.operator.relation.store.StoreEntry;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.plan.relation.Rows;
import dev.millrace.streams.plan.relation.TimedColumn;
import dev.millrace.streams.plan.relation.TimedColumn.Cell;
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
 * Adds a column that depends on {@code now()}, and stores the rows in which it can still change. When the present value moves, a sweep visits
 * the rows that are sorted between its old and its new place, or all rows if they are not sorted. A long sweep is deferred work for several commits.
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

    private final TimedColumn column;
    private final byte[] rowsKey;
    private final CommittedLong deferred;

    /** Null until the store is read. */
    private @Nullable Sweep sweep;

    private int credit = ROWS_PER_COMMIT;

    TimedOperator(OperatorSetup setup, RelationStep.Timed step) {
        super(setup, step);
        this.column = step.column();
        this.rowsKey = store.key(ROWS);
        this.deferred = setup.committedLong(step.state().store(), CommittedLong.DEFERRED_TAG, 0);
    }

    @Override
    void onChange(@Nullable Object[] row, long weight, long timestampMs) {
        Cell cell = lastSent(row, sweep());
        if (cell.order() != null) {
            store.bag(rowsKey).add(Member.of(cell.order(), row), weight);
        }
        send(Rows.append(row, cell.value()), weight, timestampMs);
    }

    /** A row that an unfinished sweep has yet to visit still has its old cell. */
    private Cell lastSent(@Nullable Object[] row, Sweep current) {
        if (current.next != null) {
            Cell old = column.cell().apply(row, current.from);
            if (old.order() != null && Arrays.compareUnsigned(Member.of(old.order(), row).id, current.next) >= 0) {
                return old;
            }
        }
        return column.cell().apply(row, current.to);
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
        List<byte[]> bounds = !column.isSorted() || current.from == null || current.to == null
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
        @Nullable Object[] row = member.row();
        long copies = member.copies;
        Cell before = column.cell().apply(row, current.from);
        Cell after = column.cell().apply(row, current.to);
        if (!Objects.deepEquals(before.value(), after.value())) {
            send(Rows.append(row, before.value()), -copies, context.queryTimeMs());
            send(Rows.append(row, after.value()), copies, context.queryTimeMs());
        }
        if (!Arrays.equals(member.order(), after.order())) {
            store.bag(rowsKey).add(member, -copies);
            if (after.order() != null) {
                store.bag(rowsKey).add(Member.of(after.order(), row), copies);
            }
        }
    }

    private @Nullable Object present() {
        try {
            return column.present().at(context.queryTimeMs(), context.queryTickMs());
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
