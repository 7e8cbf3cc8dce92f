package dev.millrace.streams.operator.relation;

import static java.util.Objects.requireNonNull;

import dev.millrace.rows.binary.BinaryOutput;
import dev.millrace.streams.operator.relation.store.Member;
import dev.millrace.streams.operator.relation.store.RowBag;
import dev.millrace.streams.operator.relation.store.RowStore;
import dev.millrace.streams.operator.relation.store.StoreEntry;
import dev.millrace.streams.plan.relation.AggregateCall;
import dev.millrace.streams.plan.relation.AggregateCall.Kind;
import dev.millrace.streams.record.stored.SortKeys;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one group's values for a percentile or a mode. A percentile remembers its value, the <em>pivot</em>, and how many lie below that.
 * Each change then moves it by at most one value.
 *
 * @param key the start of all its keys in the store
 */
record OrderedSets(RowStore store, byte[] key, AggregateCall call) {

    private static final byte VALUES = 0;

    // A mode also has the copies of each value, with 1.0 and 1.00 as one, and the values by that number.
    private static final byte COUNTS = 1;
    private static final byte RANKING = 2;

    void add(Object value, long weight) {
        var out = new BinaryOutput(2 * Long.BYTES);
        SortKeys.write(value, requireNonNull(call.orderedSet()).descending(), false, out);
        byte[] order = out.toBytes();
        Member member = Member.of(order, new Object[] {value});
        bag(VALUES).add(member, weight);
        if (call.kind() == Kind.MODE) {
            long copies = bag(COUNTS).add(Member.of(order, new Object[0]), weight);
            rank(order, copies - weight, -1);
            rank(order, copies, 1);
            return;
        }
        StoreEntry.Plain pivot = store.entry(key, StoreEntry.Plain::new);
        byte[] id = pivot.row == null ? member.id : (byte[]) requireNonNull(pivot.row[1]);
        long below = pivot.number(0) + (Arrays.compareUnsigned(member.id, id) < 0 ? weight : 0);
        pivot.row = bag(VALUES).size() == 0 ? null : new Object[] {below, id};
        store.onChanged(pivot);
    }

    private void rank(byte[] order, long copies, int sign) {
        if (copies > 0) {
            bag(RANKING).add(Member.of(Member.concat(SortKeys.of(-copies), order), new Object[] {order}), sign);
        }
    }

    private RowBag bag(byte part) {
        return store.bag(Member.concat(key, new byte[] {part}));
    }

    /** @param count of the values; not 0 */
    Object result(long count) {
        if (call.kind() == Kind.MODE) {
            return first(VALUES, (byte[]) first(RANKING, Bytes.EMPTY));
        }
        double fraction = requireNonNull(call.orderedSet()).fraction();
        if (call.kind() == Kind.PERCENTILE_DISC) {
            return valueAt(Math.max(0, (long) Math.ceil(fraction * count) - 1), true);
        }
        double position = fraction * (count - 1);
        long below = (long) position;
        Object lower = valueAt(below, true);
        return position == below ? lower : interpolate(lower, valueAt(below + 1, false), position - below);
    }

    private Object first(byte part, byte[] order) {
        return requireNonNull(requireNonNull(bag(part).first(order)).row()[0]);
    }

    private Object valueAt(long position, boolean movesPivot) {
        StoreEntry.Plain pivot = store.entry(key, StoreEntry.Plain::new);
        byte[] id = (byte[]) requireNonNull(requireNonNull(pivot.row)[1]);
        var walk = new Walk(pivot.number(0), position);
        bag(VALUES).scan(id, walk.isForward, walk::passes);
        Member found = requireNonNull(walk.last);
        if (movesPivot && !Arrays.equals(id, found.id)) {
            pivot.row = new Object[] {walk.below, found.id};
            store.onChanged(pivot);
        }
        return requireNonNull(found.row()[0]);
    }

    private static Object interpolate(Object from, Object to, double share) {
        if (from instanceof Duration start) {
            long micros = TimeUnit.MICROSECONDS.convert(((Duration) to).minus(start));
            return start.plus((long) Math.rint(share * micros), ChronoUnit.MICROS);
        }
        return (Double) from + share * ((Double) to - (Double) from);
    }

    /** Counts the values on the way from the pivot to a position. */
    private static final class Walk {
        final long position;
        final boolean isForward;

        @Nullable
        Member last;

        /** The values below the last one. */
        long below;

        Walk(long belowPivot, long position) {
            this.position = position;
            this.isForward = position >= belowPivot;
            this.below = belowPivot;
        }

        boolean passes(Member member) {
            below += isForward ? (last == null ? 0 : last.copies) : -member.copies;
            last = member;
            return position < below || position >= below + member.copies;
        }
    }
}
