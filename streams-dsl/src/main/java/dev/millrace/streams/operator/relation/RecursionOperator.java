package dev.millrace.streams.operator.relation;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.errors.RecordFailedException;
import dev.millrace.streams.operator.CommittedLong;
import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.relation.store.Member;
import dev.millrace.streams.operator.relation.store.RowBag;
import dev.millrace.streams.operator.relation.store.RowStore;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.record.stored.SortKeys;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * The head of the loop of WITH RECURSIVE. Changes that come back wait in the store, where opposite ones cancel, and a flush sends them round again.
 * Since each row has its level, none can keep itself alive.
 *
 * <p>Removals go first, or the rows of a cycle that is cut off would push each other up to the last level. Distinct rows are then added level by
 * level, so each is found once. Other rows go depth first, so a cycle meets the limit before it has multiplied them.
 */
final class RecursionOperator extends StatefulOperator {
    // The parts of the store.
    private static final int REMOVALS = 0;
    private static final int ADDITIONS = 1;
    private static final int LEVELS = 2;
    private static final int TOO_DEEP = 3;

    /** The changes that may be sent or come back in one commit. The rest is deferred work. */
    private static final int CHANGES_PER_COMMIT = 100_000;

    private final boolean distinct;
    private final Queue removals;
    private final Queue additions;
    private final FailingRows tooDeep;
    private final CommittedLong deferred;
    private long credit = CHANGES_PER_COMMIT;
    private long timestampMs;

    /** All columns but the level. Empty until the first row. */
    private int[] valueColumns = {};

    RecursionOperator(OperatorSetup setup, RelationStep.Recursion step) {
        super(setup, step);
        this.distinct = step.distinct();
        this.removals = new Queue(REMOVALS);
        this.additions = new Queue(ADDITIONS);
        this.deferred = setup.committedLong(step.state().store(), CommittedLong.DEFERRED_TAG, 0);
        // No policy may skip such a row, since the additions behind it wait.
        this.tooDeep = keepFailingRows(TOO_DEEP, row -> {
            throw new RecordFailedException(name + " goes beyond " + RelationStep.Recursion.LEVEL_MAX
                    + " levels: remove the cycle from its rows, or end it with a condition");
        });
    }

    @Override
    void onChange(@Nullable Object[] row, long weight, long timestampMs) {
        this.timestampMs = timestampMs;
        if (!distinct) {
            send(row, weight, timestampMs);
            return;
        }
        if (valueColumns.length == 0) {
            valueColumns = IntStream.range(0, row.length - 1).toArray();
        }
        RowBag levels = store.bag(store.key(RowStore.NO_DEADLINE, LEVELS, row, valueColumns));
        @Nullable Object[] before = lowest(levels);
        levels.add(memberOf(row), weight);
        replace(before, lowest(levels), timestampMs);
    }

    private static @Nullable Object @Nullable [] lowest(RowBag levels) {
        Member first = levels.first(Bytes.EMPTY);
        return first == null ? null : first.row();
    }

    private Member memberOf(@Nullable Object[] row) {
        return Member.of(SortKeys.of(distinct ? levelOf(row) : -levelOf(row)), row);
    }

    private static long levelOf(@Nullable Object[] row) {
        return (Long) requireNonNull(row[row.length - 1]);
    }

    private static boolean isTooDeep(@Nullable Object[] row) {
        return levelOf(row) > RelationStep.Recursion.LEVEL_MAX;
    }

    @Override
    public void afterStep() {
        if (deferred.get() > 0) {
            context.requestCommit();
        }
    }

    @Override
    public void beforeCommit() {
        credit = CHANGES_PER_COMMIT;
    }

    @Override
    boolean sendPending(BooleanSupplier timeIsUp) {
        for (Member change = next(); change != null && credit > 0; change = next()) {
            boolean adds = removals.isEmpty();
            long copies = change.copies;
            credit--;
            (adds ? additions : removals).add(change, -copies);
            process(adds ? copies : -copies, change.row(), timestampMs);
        }
        return true;
    }

    private @Nullable Member next() {
        Member first = (removals.isEmpty() ? additions : removals).first();
        return first == null || isTooDeep(first.row()) ? null : first;
    }

    /** Returns the tail of the loop. */
    Operator feedback(OperatorSetup setup) {
        return new Feedback(setup);
    }

    private final class Feedback extends RelationOperator {
        /** The head is a parent only so that the tail finds it. */
        private final Operator ignoring;

        Feedback(OperatorSetup setup) {
            super(setup);
            this.ignoring = new ComputeOperator(setup, new RelationStep.Compute((row, results) -> {}));
        }

        @Override
        public Operator input(int parent) {
            return parent == 0 ? this : ignoring;
        }

        @Override
        void onChange(@Nullable Object[] row, long weight, long changedAtMs) {
            timestampMs = changedAtMs;
            credit--;
            Member member = memberOf(row);
            Queue opposite = weight > 0 ? removals : additions;
            long cancelled = Math.min(Math.abs(weight), opposite.rows().copiesOf(member));
            opposite.add(member, -cancelled);
            (weight > 0 ? additions : removals).add(member, Math.abs(weight) - cancelled);
            if (isTooDeep(row)) {
                tooDeep.add(row, weight);
            }
        }

        /** Operators within the loop may have sent changes since the head's flush. */
        @Override
        public boolean flush(BooleanSupplier timeIsUp) {
            deferred.set(next() == null ? 0 : 1);
            store.flush(context.wallClockMs());
            return true;
        }
    }

    /** Waiting changes of one sign, in the order of their levels. */
    private final class Queue {
        private final byte[] key;

        /** No row is before this id. A scan from here passes no deleted rows. */
        private byte[] from = Bytes.EMPTY;

        Queue(int part) {
            this.key = store.key(part);
        }

        RowBag rows() {
            return store.bag(key);
        }

        boolean isEmpty() {
            return rows().size() == 0;
        }

        void add(Member row, long copies) {
            if (copies != 0) {
                from = isEmpty() || Arrays.compareUnsigned(row.id, from) < 0 ? row.id : from;
                rows().add(row, copies);
            }
        }

        @Nullable
        Member first() {
            Member first = rows().first(from);
            from = first == null ? from : first.id;
            return first;
        }
    }
}
