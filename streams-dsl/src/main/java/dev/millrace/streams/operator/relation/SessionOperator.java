package dev.millrace.streams.operator.relation;

import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.relation.store.HeapSizes;
import dev.millrace.streams.operator.relation.store.Member;
import dev.millrace.streams.operator.relation.store.RowBag;
import dev.millrace.streams.operator.relation.store.RowStore;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.plan.relation.Rows;
import dev.millrace.streams.record.stored.SortKeys;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Corrects sessions for ever. Each commit sends the rows of the sessions that have grown, merged or split, with their new bounds. */
final class SessionOperator extends StatefulOperator {

    private record Change(Member row, Instant time, long weight) {}

    private final RelationStep.Sessions step;
    private final Map<RowBag, List<Change>> changes = new LinkedHashMap<>();
    private final RowDifference difference = new RowDifference();
    private int pending;
    private long lastMs;

    SessionOperator(OperatorSetup setup, RelationStep.Sessions step) {
        super(setup, step);
        this.step = step;
    }

    @Override
    void onChange(@Nullable Object[] row, long weight, long timestampMs) {
        Instant time = step.timeOf(row);
        RowBag group = store.bag(store.key(RowStore.NO_DEADLINE, 0, row, step.groups()));
        changes.computeIfAbsent(group, first -> new ArrayList<>())
                .add(new Change(Member.of(SortKeys.of(time), row), time, weight));
        hold(HeapSizes.MAP_ENTRY + HeapSizes.of(row));
        lastMs = timestampMs;
        if (++pending > PENDING_MAX) {
            context.requestCommit();
        }
    }

    @Override
    boolean sendPending(BooleanSupplier timeIsUp) {
        changes.forEach((group, own) -> {
            List<Instant> times = own.stream().map(Change::time).toList();
            Instant from = reach(group, Collections.min(times), false);
            Instant to = reach(group, Collections.max(times), true);
            addSessions(group, from, to, -1);
            own.forEach(change -> group.add(change.row, change.weight));
            addSessions(group, from, to, 1);
        });
        changes.clear();
        pending = 0;
        difference.moveTo(this);
        releaseHeld();
        return true;
    }

    /** Returns the farthest time that rows connect with the given one. */
    private Instant reach(RowBag group, Instant start, boolean forward) {
        Instant[] reached = {start};
        group.scan(SortKeys.of(start), forward, member -> {
            Instant time = step.timeOf(member.row());
            boolean connected = forward ? step.connects(reached[0], time) : step.connects(time, reached[0]);
            if (connected) {
                reached[0] = time;
            }
            return connected;
        });
        return reached[0];
    }

    private void addSessions(RowBag group, Instant from, Instant to, int sign) {
        List<Member> rows = new ArrayList<>();
        group.scan(SortKeys.of(from), true, member -> !step.timeOf(member.row()).isAfter(to) && rows.add(member));
        int first = 0;
        for (int next = 1; next <= rows.size(); next++) {
            Instant last = step.timeOf(rows.get(next - 1).row());
            if (next == rows.size()
                    || !step.connects(last, step.timeOf(rows.get(next).row()))) {
                @Nullable Object[] bounds = step.bounds(rows.get(first).row(), last);
                rows.subList(first, next)
                        .forEach(member ->
                                difference.add(Rows.concat(member.row(), bounds), sign * member.copies, lastMs));
                first = next;
            }
        }
    }
}
