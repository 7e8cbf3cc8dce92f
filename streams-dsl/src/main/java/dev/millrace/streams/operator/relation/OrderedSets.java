package dev.millrace.streams.operator.relation;

import static java.util.Objects.requireNonNull;

import dev.millrace.rows.binary.BinaryOutput;
import dev.millrace.streams.plan.AggregateCall;
import dev.millrace.streams.plan.AggregateCall.Kind;
import dev.millrace.streams.record.stored.SortKeys;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.utils.Bytes;

/**
 * Keeps one group's values for a percentile or a mode, at a logarithmic cost for each change.
 *
 * @param key the start of all its keys in the store
 */
record OrderedSets(RowStore store, byte[] key, AggregateCall call) {

    // The bags of a mode: each value's number of copies, the values by that number, and their forms, such as 1.0 and
    // 1.00.
    private static final byte COUNTS = 1;
    private static final byte RANKING = 2;
    private static final byte FORMS = 3;

    void add(Object value, long weight) {
        var out = new BinaryOutput(2 * Long.BYTES);
        SortKeys.write(value, requireNonNull(call.orderedSet()).descending(), false, out);
        byte[] order = out.toBytes();
        Object[] row = {value};
        if (call.kind() == Kind.MODE) {
            bag(FORMS).add(Member.of(order, row), weight);
            long copies = bag(COUNTS).add(Member.of(order, new Object[0]), weight);
            rank(order, copies - weight, -1);
            rank(order, copies, 1);
            return;
        }
        var tree = new RowTree(store, key);
        for (long left = weight; left > 0; left--) {
            tree.add(order, row);
        }
        for (long left = weight; left < 0; left++) {
            tree.remove(tree.positionOf(order, row));
        }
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
            return first(FORMS, (byte[]) first(RANKING, Bytes.EMPTY));
        }
        double fraction = requireNonNull(call.orderedSet()).fraction();
        if (call.kind() == Kind.PERCENTILE_DISC) {
            return valueAt(Math.max(0, (long) Math.ceil(fraction * count) - 1));
        }
        double position = fraction * (count - 1);
        long below = (long) position;
        return position == below ? valueAt(below) : interpolate(valueAt(below), valueAt(below + 1), position - below);
    }

    private Object first(byte part, byte[] order) {
        return requireNonNull(requireNonNull(bag(part).first(order)).row()[0]);
    }

    private Object valueAt(long position) {
        return requireNonNull(new RowTree(store, key).get(position).row()[0]);
    }

    private static Object interpolate(Object from, Object to, double share) {
        if (from instanceof Duration start) {
            long micros = TimeUnit.MICROSECONDS.convert(((Duration) to).minus(start));
            return start.plus((long) Math.rint(share * micros), ChronoUnit.MICROS);
        }
        return (Double) from + share * ((Double) to - (Double) from);
    }
}
