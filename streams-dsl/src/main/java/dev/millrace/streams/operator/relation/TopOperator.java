package dev.millrace.streams.operator.relation;

import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.relation.store.HeapSizes;
import dev.millrace.streams.operator.relation.store.Member;
import dev.millrace.streams.operator.relation.store.RowBag;
import dev.millrace.streams.operator.relation.store.RowStore;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.plan.relation.RowRanking;
import dev.millrace.streams.plan.relation.Rows;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Ranks the rows of each group, and sends the difference between its best rows before and after a commit's changes. Rows that the order
 * does not tell apart are in the order of their bytes. If no row is ever removed, only the best are kept.
 *
 * <p>The best rows may exceed the memory. So only the changes are held, and the former ranking is derived from them while the group is scanned.
 */
final class TopOperator extends StatefulOperator {

    private final RelationStep.Top step;
    private final RowRanking ranking;
    private final Map<RowBag, Changes> changed = new LinkedHashMap<>();

    TopOperator(OperatorSetup setup, RelationStep.Top step) {
        super(setup, step);
        this.step = step;
        this.ranking = step.ranking();
    }

    @Override
    void onChange(@Nullable Object[] row, long weight, long timestampMs) {
        long deadlineMs =
                step.deadline() == null ? RowStore.NO_DEADLINE : step.deadline().of(row);
        if (dropsAsLate(row, deadlineMs, timestampMs)) {
            return;
        }
        RowBag group = store.bag(store.key(deadlineMs, 0, row, step.groups()));
        changed.computeIfAbsent(group, first -> new Changes(group, timestampMs)).add(row, weight);
    }

    @Override
    public void afterStep() {
        if (changed.size() > PENDING_MAX) {
            context.requestCommit();
        }
    }

    /** Sends all removals first, since a row may have moved to another group. */
    @Override
    boolean sendPending(BooleanSupplier timeIsUp) {
        changed.values().removeIf(changes -> changes.noted.isEmpty());
        changed.values().forEach(changes -> new Comparison(changes, -1).sendAll());
        changed.values().forEach(changes -> new Comparison(changes, 1).sendAll());
        if (!step.retracts()) {
            changed.values().forEach(Changes::trim);
        }
        changed.clear();
        releaseHeld();
        return true;
    }

    /** The changes of one group since its results were last sent. */
    private final class Changes {

        final RowBag group;
        final long timestampMs;

        /** The changed rows up to the bound, by their ids. Their copies are those that the group has gained. */
        final Map<byte[], Member> noted = new TreeMap<>(Arrays::compareUnsigned);

        /** The sort key beyond which a row is not among the best; null while there are too few. If rows retract, it is that of the former ranking. */
        private byte @Nullable [] bound;

        Changes(RowBag group, long timestampMs) {
            this.group = group;
            this.timestampMs = timestampMs;
            hold(HeapSizes.MAP_ENTRY);
            trim();
        }

        void add(@Nullable Object[] row, long weight) {
            byte[] order = ranking.order().apply(row);
            if (bound == null || Arrays.compareUnsigned(order, bound) <= 0) {
                apply(Member.of(order, row), weight);
                if (!step.retracts() && group.isInline() && group.size() >= ranking.last()) {
                    trim();
                }
            } else if (step.retracts()) {
                group.add(Member.of(order, row), weight);
            }
        }

        private void apply(Member row, long weight) {
            int sizeBefore = noted.size();
            Member sum = noted.computeIfAbsent(row.id, id -> row.withoutCopies());
            sum.copies += weight;
            if (sum.copies == 0) {
                noted.remove(row.id);
            }
            hold((noted.size() - sizeBefore) * (HeapSizes.MAP_ENTRY + (long) row.id.length));
            if (step.retracts()) {
                group.add(row, weight);
            } else {
                group.addInline(row, weight);
            }
        }

        /** Finds the bound, and drops the rows that can't return. */
        void trim() {
            var numbers = new Numbering();
            group.scan(member -> {
                numbers.next(member, member.copies);
                if (numbers.isPastLast() && !step.retracts()) {
                    apply(member, -member.copies);
                }
                return !numbers.isPastLast() || !step.retracts();
            });
            bound = numbers.bound;
        }
    }

    /** Goes through the former and the present ranking of a group together, and sends the differences that have one sign. */
    private final class Comparison {

        private final Changes changes;
        private final int sign;
        private final ArrayDeque<Member> noted;
        private final Numbering former = new Numbering();
        private final Numbering present = new Numbering();

        Comparison(Changes changes, int sign) {
            this.changes = changes;
            this.sign = sign;
            this.noted = new ArrayDeque<>(changes.noted.values());
        }

        void sendAll() {
            changes.group.scan(member -> {
                while (!noted.isEmpty() && Arrays.compareUnsigned(noted.element().id, member.id) < 0) {
                    compareRemoved(noted.remove());
                }
                boolean hasChanged = !noted.isEmpty() && Arrays.equals(noted.element().id, member.id);
                compare(member, member.copies - (hasChanged ? noted.remove().copies : 0), member.copies);
                return !former.isPastLast() || !present.isPastLast();
            });
            if (!former.isPastLast()) {
                noted.forEach(this::compareRemoved);
            }
        }

        private void compareRemoved(Member row) {
            compare(row, -row.copies, 0);
        }

        private void compare(Member member, long formerCopies, long presentCopies) {
            Places before = former.next(member, formerCopies);
            Places after = present.next(member, presentCopies);
            if (!ranking.numbered()) {
                long weight = after.total() - before.total();
                if (Long.signum(weight) == sign) {
                    send(member.row(), weight, changes.timestampMs);
                }
                return;
            }
            Places own = sign < 0 ? before : after;
            for (long number = own.first; number <= own.last; number++) {
                long weight = after.weightAt(number) - before.weightAt(number);
                if (Long.signum(weight) == sign) {
                    send(Rows.append(member.row(), number), weight, changes.timestampMs);
                }
            }
        }
    }

    /** The numbers with which a row is among the best, and its copies with each. */
    private record Places(long first, long last, long weight) {

        static final Places NONE = new Places(1, 0, 0);

        long weightAt(long number) {
            return first <= number && number <= last ? weight : 0;
        }

        long total() {
            return Math.max(0, last - first + 1) * weight;
        }
    }

    /** Numbers the members of a group in their order. */
    private final class Numbering {

        private long rows;
        private long number;
        private byte @Nullable [] order;
        private byte @Nullable [] bound;

        Places next(Member member, long copies) {
            if (copies == 0) {
                return Places.NONE;
            }
            boolean apart = ranking.kind() == RowRanking.Kind.ROW_NUMBER;
            boolean dense = ranking.kind() == RowRanking.Kind.DENSE_RANK;
            byte[] own = member.order();
            if (apart || !Arrays.equals(order, own)) {
                number = (dense ? number : rows) + 1;
            }
            order = own;
            rows += copies;
            if (bound == null && (dense ? number : rows) >= ranking.last()) {
                bound = own;
            }
            return new Places(
                    Math.max(ranking.first(), number),
                    Math.min(ranking.last(), apart ? rows : number),
                    apart ? 1 : copies);
        }

        boolean isPastLast() {
            return number > ranking.last();
        }
    }
}
