package dev.millrace.streams.operator.relation;

import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.plan.RowRanking;
import dev.millrace.streams.plan.Rows;
import dev.millrace.streams.record.stored.SortKeys;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Ranks the rows of each group, and sends the difference between its best rows before and after a commit's changes. Rows that the order
 * does not tell apart are in the order of their bytes. If no row is ever removed, only the best are kept.
 */
final class TopOperator extends StatefulOperator {

    /** @param bound the sort key beyond which a row is not among the best; null while there are too few */
    private record Changed(byte @Nullable [] bound, long timestampMs) {}

    private final RelationStep.Top step;
    private final RowRanking ranking;
    private final Map<RowBag, Changed> changed = new LinkedHashMap<>();
    private final RowDifference difference = new RowDifference();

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
        Changed change = changed.computeIfAbsent(group, first -> {
            hold(HeapSizes.MAP_ENTRY);
            return new Changed(rank(group, -1, timestampMs), timestampMs);
        });
        byte[] order = ranking.order().apply(row);
        if (step.retracts()) {
            group.add(Member.of(order, row), weight);
        } else if (change.bound == null || Arrays.compareUnsigned(order, change.bound) <= 0) {
            group.addInline(Member.of(order, row), weight);
            if (group.isInline() && group.size() >= ranking.last()) {
                changed.put(group, new Changed(rank(group, 0, timestampMs), change.timestampMs));
            }
        }
    }

    /** Adds the best rows to the difference, with a sign, and drops the rows that can't return. Returns the bound. */
    private byte @Nullable [] rank(RowBag group, int sign, long timestampMs) {
        var numbers = new Numbering();
        group.scan(member -> {
            long number = numbers.next(member);
            if (number <= ranking.last() && sign != 0) {
                addResults(member, number, sign, timestampMs);
            } else if (number > ranking.last() && !step.retracts()) {
                group.add(member, -member.copies);
            }
            return number <= ranking.last() || !step.retracts();
        });
        return numbers.bound;
    }

    private void addResults(Member member, long number, int sign, long timestampMs) {
        boolean apart = ranking.kind() == RowRanking.Kind.ROW_NUMBER;
        long last = apart ? Math.min(ranking.last(), number + member.copies - 1) : number;
        for (long each = Math.max(ranking.first(), number); each <= last; each++) {
            hold(HeapSizes.MAP_ENTRY + member.id.length + HeapSizes.of(member.row()));
            difference.add(
                    ranking.numbered() ? Member.concat(member.id, SortKeys.of(each)) : member.id,
                    ranking.numbered() ? Rows.append(member.row(), each) : member.row(),
                    apart ? sign : sign * member.copies,
                    timestampMs);
        }
    }

    @Override
    public void afterStep() {
        if (changed.size() + difference.size() > PENDING_MAX) {
            context.requestCommit();
        }
    }

    @Override
    boolean sendPending(BooleanSupplier timeIsUp) {
        changed.forEach((group, change) -> rank(group, 1, change.timestampMs));
        changed.clear();
        difference.moveTo(this);
        releaseHeld();
        return true;
    }

    /** Numbers the members of a group in their order. */
    private final class Numbering {

        private long rows;
        private long number;
        private byte @Nullable [] order;
        private byte @Nullable [] bound;

        long next(Member member) {
            boolean dense = ranking.kind() == RowRanking.Kind.DENSE_RANK;
            byte[] own = member.order();
            if (ranking.kind() == RowRanking.Kind.ROW_NUMBER || !Arrays.equals(order, own)) {
                number = (dense ? number : rows) + 1;
            }
            order = own;
            rows += member.copies;
            if (bound == null && (dense ? number : rows) >= ranking.last()) {
                bound = own;
            }
            return number;
        }
    }
}
