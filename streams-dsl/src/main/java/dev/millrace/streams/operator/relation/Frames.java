package dev.millrace.streams.operator.relation;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.operator.relation.store.RowTree;
import dev.millrace.streams.plan.relation.OverCall;
import dev.millrace.streams.state.table.KeyRange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the frames of a partition's rows, as positions in its tree. The rows must not change meanwhile. */
final class Frames {

    /** The positions from one up to, but not including, another. */
    record Span(long from, long to) {
        long size() {
            return Math.max(0, to - from);
        }

        Span within(Span other) {
            return new Span(Math.max(from, other.from), Math.min(to, other.to));
        }
    }

    private final RowTree tree;
    private final long size;
    private Span peers = new Span(0, 0);

    Frames(RowTree tree) {
        this.tree = tree;
        this.size = tree.size();
    }

    /** Returns the parts of a row's frame that its exclusion leaves, in their order. */
    List<Span> of(OverCall call, long row) {
        var all = new Span(edge(call.start(), row, false), edge(call.end(), row, true));
        if (call.exclusion() == OverCall.Exclusion.NO_OTHERS) {
            return List.of(all);
        }
        var own = new Span(row, row + 1);
        Span gap = call.exclusion() == OverCall.Exclusion.CURRENT_ROW ? own : peersOf(row);
        Span before = new Span(0, gap.from).within(all);
        Span after = new Span(gap.to, size).within(all);
        return call.exclusion() == OverCall.Exclusion.TIES
                ? List.of(before, own.within(all), after)
                : List.of(before, after);
    }

    /**
     * Returns whether a change at a position is near a row: between the row and a bound of its frame, or next to those. A change further out in
     * an unbounded frame reaches the row only through its neighbour, as a running total follows from the one before it.
     */
    boolean isNear(OverCall call, long row, long change) {
        if (!isMonotonic(call.start()) || !isMonotonic(call.end())) {
            return true;
        }
        boolean followsNeighbour =
                call.exclusion() == OverCall.Exclusion.NO_OTHERS && call.kind() != OverCall.Kind.STRING_AGG;
        long start = followsNeighbour && call.start() == null ? row : edge(call.start(), row, false);
        long end = followsNeighbour && call.end() == null ? row : edge(call.end(), row, true);
        return change < row
                ? change >= Math.min(row, Math.min(start, end)) - 1
                : change <= Math.max(row + 1, Math.max(start + call.nth(), end));
    }

    private static boolean isMonotonic(OverCall.@Nullable Bound bound) {
        return !(bound instanceof OverCall.Range range) || range.isMonotonic();
    }

    private long edge(OverCall.@Nullable Bound bound, long row, boolean isEnd) {
        if (bound instanceof OverCall.RowOffset offset) {
            return Math.max(0, Math.min(size, row + offset.rows() + (isEnd ? 1 : 0)));
        } else if (bound instanceof OverCall.GroupOffset offset) {
            return startOfGroup(row, offset.groups() + (isEnd ? 1 : 0));
        } else if (bound instanceof OverCall.Range range) {
            byte[] order = range.key().apply(tree.get(row).row());
            return isEnd ? countUpTo(order) : tree.countBefore(order);
        }
        return isEnd ? size : 0;
    }

    private long startOfGroup(long row, long offset) {
        long start = peersOf(row).from;
        for (long left = offset; left > 0 && start < size; left--) {
            start = peersOf(start).to;
        }
        for (long left = offset; left < 0 && start > 0; left++) {
            start = peersOf(start - 1).from;
        }
        return start;
    }

    private Span peersOf(long row) {
        if (row < peers.from || row >= peers.to) {
            byte[] order = tree.get(row).order();
            peers = new Span(row == peers.to ? row : tree.countBefore(order), countUpTo(order));
        }
        return peers;
    }

    private long countUpTo(byte[] order) {
        return order.length == 0
                ? size
                : tree.countBefore(requireNonNull(KeyRange.withPrefix(order).to()));
    }
}
