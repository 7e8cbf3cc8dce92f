package dev.millrace.streams.operator.relation;

import dev.millrace.streams.operator.relation.store.RowStore;
import dev.millrace.streams.operator.relation.store.RowTree;
import dev.millrace.streams.operator.relation.store.TreePage;
import dev.millrace.streams.operator.relation.store.TreePage.Item;
import dev.millrace.streams.plan.relation.OverCall;
import dev.millrace.streams.record.stored.SortKeys;
import dev.millrace.streams.record.stored.StoredRows;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates any range of a {@link RowTree} in logarithmic time. Each branch keeps a summary of its rows for each call, and two adjacent
 * summaries can be merged. Null is the summary of no values.
 */
final class Summaries {

    private record Known(long from, long to, @Nullable Object summary) {}

    private final RowStore store;
    private final RowTree tree;
    private final List<OverCall> calls;

    /** The last range of each call, which the next one of a running total only extends. The rows must not change meanwhile. */
    private final Known[] last;

    Summaries(RowStore store, RowTree tree, List<OverCall> calls) {
        this.store = store;
        this.tree = tree;
        this.calls = calls;
        this.last = new Known[calls.size()];
        Arrays.fill(last, new Known(0, 0, null));
    }

    /** Renews the summaries of changed pages, while those are still in memory. */
    void refresh() {
        TreePage root = tree.root();
        if (!root.isLeaf()) {
            root.items.forEach(branch -> ofBranch(root, branch));
        }
    }

    @Nullable
    Object of(int call, long from, long to) {
        Known known = last[call].from == from && last[call].to <= to ? last[call] : new Known(from, from, null);
        Object summary = merge(call, known.summary, known.to < to ? of(call, tree.root(), known.to, to) : null);
        last[call] = new Known(from, Math.max(from, to), summary);
        return summary;
    }

    private @Nullable Object of(int call, TreePage page, long from, long to) {
        Object summary = null;
        long start = 0;
        for (Item item : page.items) {
            long end = start + item.rows;
            if (from <= start && end <= to) {
                summary = merge(
                        call, summary, item.child == 0 ? ofRow(calls.get(call), item) : ofBranch(page, item)[call]);
            } else if (from < end && start < to) {
                summary = merge(call, summary, of(call, tree.below(item), from - start, to - start));
            }
            start = end;
        }
        return summary;
    }

    private @Nullable Object[] ofBranch(TreePage page, Item branch) {
        if (branch.data.length == 0) {
            @Nullable Object[] all = new Object[calls.size()];
            for (int call = 0; call < all.length; call++) {
                all[call] = of(call, tree.below(branch), 0, branch.rows);
            }
            branch.data = StoredRows.toBytes(all);
            store.onChanged(page);
        }
        if (branch.summaries == null) {
            branch.summaries = StoredRows.read(branch.data, 0);
        }
        return branch.summaries;
    }

    /** That of a dense rank has the number of groups, and the first and the last sort key. */
    private static @Nullable Object ofRow(OverCall call, Item item) {
        Object value = call.argument() == null ? null : item.row()[call.argument()];
        return switch (call.kind()) {
            case COUNT -> value == null ? null : 1L;
            case SUM -> value == null ? null : Sums.settled(Sums.add(null, value, 1));
            case MIN, MAX -> value;
            case DENSE_RANK -> List.of(1L, item.order(), item.order());
            case STRING_AGG, RANK, NTH_VALUE, LAST_VALUE -> null;
        };
    }

    @Nullable
    Object merge(int call, @Nullable Object first, @Nullable Object second) {
        if (first == null || second == null) {
            return first == null ? second : first;
        }
        return switch (calls.get(call).kind()) {
            case COUNT -> Long.valueOf((Long) first + (Long) second);
            case SUM -> Sums.settled(Sums.merge(first, second));
            case MIN -> SortKeys.compare(first, second) < 0 ? first : second;
            case MAX -> SortKeys.compare(first, second) > 0 ? first : second;
            default -> mergeGroups((List<?>) first, (List<?>) second);
        };
    }

    private static List<?> mergeGroups(List<?> first, List<?> second) {
        int shared = Objects.deepEquals(first.get(2), second.get(1)) ? 1 : 0;
        return List.of((Long) first.get(0) + (Long) second.get(0) - shared, first.get(1), second.get(2));
    }
}
