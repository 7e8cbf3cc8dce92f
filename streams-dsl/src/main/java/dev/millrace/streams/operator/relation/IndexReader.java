package dev.millrace.streams.operator.relation;

import dev.millrace.streams.operator.relation.store.Member;
import dev.millrace.streams.record.stored.SortKeys;
import dev.millrace.streams.record.stored.StoredRows;
import dev.millrace.streams.state.table.Cursor;
import java.util.Arrays;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the rows of one side of a join in an index upstream. It shows exactly the rows that this side has received.
 *
 * <p>That needs care while the index sends a change, which may reach both sides of the join. For example, in a join of a table with itself,
 * the left side gets a new row first, and must not find it on the right yet. The right side gets it next, and must find it on the left.
 * So the index shows its rows before the change, and the reader adds the part of the change that its side has received.
 */
final class IndexReader {

    private final IndexedOperator index;
    private final Function<@Nullable Object[], @Nullable Object @Nullable []> mapper;
    private final int[] keys;

    /** The version of the index when the side last received a row. The removed and the added row belong to that change, which has at most one of each. */
    private long version = -1;

    private @Nullable Member removed;
    private @Nullable Member added;

    /**
     * @param mapper repeats the steps between the index and the join; it returns null for a row that they drop
     * @param keys in the side's rows
     */
    IndexReader(IndexedOperator index, Function<@Nullable Object[], @Nullable Object @Nullable []> mapper, int[] keys) {
        this.index = index;
        this.mapper = mapper;
        this.keys = keys;
    }

    void onReceived(@Nullable Object[] row, long weight) {
        if (version != index.version()) {
            version = index.version();
            removed = null;
            added = null;
        }
        if (weight < 0) {
            removed = Member.detached(row, -weight);
        } else {
            added = Member.detached(row, weight);
        }
    }

    /** Passes the rows of a key to a visitor, until it returns false. Returns whether it has seen all. */
    boolean scan(byte[] key, Predicate<Member> visitor) {
        Member gone = receivedFor(removed, key);
        long[] copiesToSkip = {gone == null ? 0 : gone.copies};
        boolean goesOn = index.scan(key, keys.length, stored -> {
            @Nullable Object[] own = mapper.apply(stored.row());
            if (own == null) {
                return true;
            }
            long skipped = gone != null && Arrays.equals(StoredRows.toBytes(own), StoredRows.toBytes(gone.row()))
                    ? Math.min(copiesToSkip[0], stored.copies)
                    : 0;
            copiesToSkip[0] -= skipped;
            return skipped == stored.copies || visitor.test(Member.detached(own, stored.copies - skipped));
        });
        Member newest = receivedFor(added, key);
        return goesOn && (newest == null || visitor.test(newest));
    }

    /** Returns a row that the side has received, if the index does not show its change yet, and if it has the key. */
    private @Nullable Member receivedFor(@Nullable Member received, byte[] key) {
        return version == index.version() && received != null && Arrays.equals(SortKeys.of(received.row(), keys), key)
                ? received
                : null;
    }

    Cursor keys(byte[] from) {
        return index.keys(from);
    }

    /** Returns the number of rows with a key. It stops counting once they are more than the limit. */
    long count(byte[] key, long limit) {
        long[] count = {0};
        scan(key, member -> {
            count[0] += member.copies;
            return count[0] <= limit;
        });
        return count[0];
    }
}
