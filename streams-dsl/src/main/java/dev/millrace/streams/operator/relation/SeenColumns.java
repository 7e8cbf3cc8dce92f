package dev.millrace.streams.operator.relation;

import dev.millrace.streams.operator.CommittedLong;
import dev.millrace.streams.operator.OperatorSetup;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a missing column was added later or was dropped. Records may lack a column until one of their partition has had it, or always in a sparse topic.
 * The task commits that with its offsets, so a restart decides alike.
 */
final class SeenColumns {

    private static final Logger LOG = LoggerFactory.getLogger(SeenColumns.class);

    /** A task continues with the greatest of its committed numbers, so the sign stays unused. */
    private static final int PER_NUMBER = Long.SIZE - 1;

    private static final BitSet NONE = new BitSet();

    private final String operator;
    private final List<String> names;
    private final boolean sparse;
    private final List<CommittedLong> seen = new ArrayList<>();
    private @Nullable BitSet lastAbsent;
    private boolean hasWarned;

    SeenColumns(OperatorSetup setup, List<String> names, boolean sparse) {
        this.operator = setup.name();
        this.names = names;
        this.sparse = sparse;
        for (int first = 0; first < names.size(); first += PER_NUMBER) {
            seen.add(setup.committedLong(first + " " + names));
        }
    }

    /** Returns a row without its absences. */
    @Nullable
    Object[] check(@Nullable Object[] row) throws LostColumnsException {
        boolean isWhole = row.length == names.size();
        BitSet absent = isWhole ? NONE : (BitSet) Objects.requireNonNull(row[names.size()]);
        if (!absent.equals(lastAbsent)) {
            onOtherColumns(absent);
        }
        return isWhole ? row : Arrays.copyOf(row, names.size());
    }

    /** Returns whether the last row had all columns, so that further such rows need no check. */
    boolean wereAllPresent() {
        return NONE.equals(lastAbsent);
    }

    private void onOtherColumns(BitSet absent) throws LostColumnsException {
        List<String> dropped = absent.stream()
                .filter(column -> (seen.get(column / PER_NUMBER).get() & bitOf(column)) != 0)
                .mapToObj(names::get)
                .toList();
        if (!dropped.isEmpty() && !sparse) {
            throw new LostColumnsException(dropped);
        }
        for (int column = absent.nextClearBit(0); column < names.size(); column = absent.nextClearBit(column + 1)) {
            CommittedLong number = seen.get(column / PER_NUMBER);
            number.set(number.get() | bitOf(column));
        }
        if (!hasWarned && !absent.isEmpty()) {
            hasWarned = true;
            LOG.warn(
                    "{}: some records lack the columns {}, which are null in their rows.",
                    operator,
                    absent.stream().mapToObj(names::get).toList());
        }
        lastAbsent = absent;
    }

    private static long bitOf(int column) {
        return 1L << (column % PER_NUMBER);
    }
}
