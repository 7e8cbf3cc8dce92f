package dev.millrace.streams.operator.relation;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.operator.relation.store.HeapSizes;
import dev.millrace.streams.operator.relation.store.StoreEntry;
import dev.millrace.streams.plan.relation.AggregateCall;
import dev.millrace.streams.plan.relation.AggregateCall.Kind;
import dev.millrace.streams.plan.relation.Rows;
import dev.millrace.streams.record.stored.SortKeys;
import dev.millrace.streams.record.stored.StoredRows;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The state of one group, or of a part of it. It is stored as a row: the number of its rows, a count and a value for each call, and the grouped columns. */
final class Group extends StoreEntry {

    /** About the heap of a count, and of a sum with its boxed result. */
    private static final int CALL_BYTES = 56;

    long rows;
    final long[] counts;

    /** A sum or an extreme. An extreme that was removed is null until the next result. */
    final @Nullable Object[] values;

    /** Null if the group has no result. */
    @Nullable
    Object @Nullable [] columns;

    /** While a new result is pending: the last one, and the time of the last change. */
    boolean pending;

    @Nullable
    Object @Nullable [] sent;

    long timestampMs;

    /** The sums whose values have had different scales; null for none. The count of such a call is stored as a list of one. */
    private @Nullable BitSet mixed;

    Group(int calls) {
        counts = new long[calls];
        values = new Object[calls];
    }

    /** Reverses {@link #toRow}. */
    static Group of(int calls, @Nullable Object[] row) {
        var group = new Group(calls);
        group.rows = (Long) requireNonNull(row[0]);
        for (int call = 0; call < calls; call++) {
            Object count = requireNonNull(row[1 + 2 * call]);
            if (count instanceof List<?> marked) {
                group.setMixed(call);
                count = marked.getFirst();
            }
            group.counts[call] = (Long) count;
            group.values[call] = row[2 + 2 * call];
        }
        group.columns = Arrays.copyOfRange(row, 1 + 2 * calls, row.length);
        return group;
    }

    boolean isMixed(int call) {
        return mixed != null && mixed.get(call);
    }

    void setMixed(int call) {
        mixed = mixed == null ? new BitSet() : mixed;
        mixed.set(call);
    }

    /** Adds copies of a value to a count, a sum or an extreme, or removes them. Returns by how many bytes the group has grown. */
    long add(int at, AggregateCall call, Object value, long weight) {
        long growth = call.isExtreme() ? addToExtreme(at, call.kind() == Kind.MAX, value, weight) : 0;
        counts[at] += weight;
        if (call.kind() == Kind.SUM && weight != 0) {
            setSum(at, Sums.add(values[at], value, weight));
        }
        return growth;
    }

    /** Returns by how many bytes the group has grown. */
    long merge(AggregateCall[] calls, Group part) {
        long growth = 0;
        rows += part.rows;
        for (int at = 0; at < calls.length; at++) {
            long count = part.counts[at];
            Object value = part.settled(at);
            if (value != null && calls[at].isExtreme()) {
                growth += addToExtreme(at, calls[at].kind() == Kind.MAX, value, count);
            }
            counts[at] += count;
            if (value != null && calls[at].kind() == Kind.SUM) {
                setSum(at, Sums.merge(values[at], value));
            }
        }
        return growth;
    }

    private long addToExtreme(int at, boolean greatest, Object value, long weight) {
        Object best = values[at];
        if (best == null
                ? counts[at] == 0
                : (greatest ? SortKeys.compare(value, best) : SortKeys.compare(best, value)) >= 0) {
            values[at] = weight > 0 ? value : null;
            return HeapSizes.ofContents(values[at]) - HeapSizes.ofContents(best);
        }
        return 0;
    }

    /** Keeps a sum whose count is 0, unless the sum is 0 too: an update leaves such a sum in a part of a group. */
    @SuppressWarnings(
            "ReferenceEquality") // Storing the same sum again would make the next garbage collection scan the array.
    private void setSum(int at, Object sum) {
        if (counts[at] == 0 && Sums.isZero(sum)) {
            values[at] = null;
        } else if (sum != values[at]) {
            values[at] = sum;
        }
    }

    @Nullable
    Object settled(int call) {
        Object value = values[call];
        return value == null ? null : Sums.settled(value);
    }

    @Override
    public int objectBytes() {
        return CALL_BYTES * counts.length;
    }

    @Override
    public boolean recurs() {
        return true;
    }

    /** A removed group keeps its key until that removal is sent, so that scans still find its last result. */
    @Override
    public byte @Nullable [] toBytes() {
        if (columns == null) {
            return sent == null ? null : new byte[0];
        }
        return StoredRows.toBytes(toRow());
    }

    @Nullable
    Object[] toRow() {
        @Nullable Object[] row = new Object[1 + 2 * counts.length];
        row[0] = rows;
        for (int call = 0; call < counts.length; call++) {
            row[1 + 2 * call] = isMixed(call) ? List.of(counts[call]) : counts[call];
            row[2 + 2 * call] = settled(call);
        }
        return Rows.concat(row, requireNonNull(columns));
    }
}
