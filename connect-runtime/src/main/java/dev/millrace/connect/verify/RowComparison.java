package dev.millrace.connect.verify;

import dev.millrace.connect.mirror.ExternalSort;
import dev.millrace.connect.mirror.HashFile;
import dev.millrace.connect.mirror.Scratch;
import dev.millrace.rows.connect.verify.TargetRow;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Finds the differences of two sides by an external sort, and leaves out those whose rows are on their way. One thread. */
public final class RowComparison implements RowSides, AutoCloseable {

    /** The places in a tuple. Its group is the row's hash, or {@link #OF_KEY}. */
    private static final int KEY = 0;

    private static final int GROUP = 1;

    /** The row's place in the stored rows. In the group of a key: twice that place, plus 1 for a retraction. */
    private static final int REFERENCE = 2;

    /** The row's part in the balance of its group. In the group of a key, the row's hash, or 0 for a delete. */
    private static final int VALUE = 3;

    /** The first group of a key, with the records of which only the last counts. */
    private static final long OF_KEY = Long.MIN_VALUE;

    /** Marks the reference of a found row, which is thus sorted behind the expected ones even if it comes first. */
    private static final long FOUND = 1L << 62;

    /**
     * The first rows of a table without a key are always compared. If their values change with each reading, no bucket in doubt has them.
     * A new key is no such sign: the row of a queue may be gone before its source looks.
     */
    private static final int SAMPLE_ROWS = 100;

    private final Map<String, Integer> sampleSizes = new HashMap<>();
    private final Set<Long> sample = new HashSet<>();
    private final RowHasher hashes;
    private final LongPredicate isInDoubt;
    private final boolean keepsOtherColumns;
    private final Scratch hashFile;
    private final Scratch rowFile;
    private final RowFile rows;
    private final ExternalSort tuples;

    /** The identities of the differing rows that have had no later record. */
    private final HashFile open;

    /** The identities of the rows that are {@linkplain #written written}. */
    private final HashFile written;

    private long openCount;

    /** Creates a comparison of all rows, without a first reading. */
    public RowComparison(long seed, Supplier<Scratch> files) {
        this(new RowHasher(seed), key -> true, files, false);
    }

    RowComparison(RowHasher hashes, LongPredicate isInDoubt, Supplier<Scratch> files, boolean keepsOtherColumns) {
        this.hashes = hashes;
        this.isInDoubt = isInDoubt.or(sample::contains);
        this.keepsOtherColumns = keepsOtherColumns;
        this.hashFile = files.get();
        this.rowFile = files.get();
        this.rows = new RowFile(rowFile);
        this.tuples = new ExternalSort(hashFile, VALUE + 1, ExternalSort.Limits.USUAL);
        this.open = new HashFile(hashFile);
        this.written = new HashFile(hashFile);
    }

    @Override
    public void expected(TargetRow row) {
        hashes.compute(row);
        if (!isKnownByKey(row) && sampleSizes.getOrDefault(row.layout().table(), 0) < SAMPLE_ROWS) {
            sampleSizes.merge(row.layout().table(), 1, Integer::sum);
            sample.add(hashes.key);
        }
        if (!isInDoubt.test(hashes.key)) {
            return;
        }
        boolean deletes = row.effect() == TargetRow.Effect.DELETES;
        if (isKnownByKey(row)) {
            long retracts = row.effect() == TargetRow.Effect.RETRACTS ? 1 : 0;
            tuples.add(hashes.key, OF_KEY, (rows.add(row) << 1) | retracts, deletes ? 0 : hashes.row);
        } else {
            tuples.add(hashes.key, hashes.row, rows.add(row), deletes ? 0 : 1);
        }
    }

    /** Expects the row of a record that the sink had written when its target was read. */
    public void written(TargetRow row) {
        expected(row);
        written.add(identity(row));
    }

    public boolean isWritten(TargetRow row) {
        return written.contains(identity(row));
    }

    @Override
    public void found(TargetRow row) {
        hashes.compute(row);
        if (isInDoubt.test(hashes.key)) {
            tuples.add(hashes.key, hashes.row, rows.add(row) | FOUND, -1);
        }
    }

    public static boolean isKnownByKey(TargetRow row) {
        return row.layout().keys() > 0 && row.effect() != TargetRow.Effect.ADDS;
    }

    private long identity(TargetRow row) {
        hashes.compute(row);
        return isKnownByKey(row) ? hashes.key : hashes.row;
    }

    /** Ends the reading of both sides, and keeps the differences that count. */
    public void end(Predicate<RowDifference> counts) {
        merge(row -> true, difference -> {
            if (counts.test(difference)) {
                keep(difference.expected());
                keep(difference.found());
            }
        });
    }

    private void keep(@Nullable TargetRow row) {
        long identity = row == null ? 0 : identity(row);
        if (identity != 0 && !open.contains(identity)) {
            open.add(identity);
            openCount++;
        }
    }

    /** Takes the row of a record that was written since the reading began. Returns whether that explains a difference. */
    public boolean onTheWay(TargetRow row) {
        boolean explains = open.remove(identity(row));
        openCount -= explains ? 1 : 0;
        return explains;
    }

    public boolean hasDifferences() {
        return openCount > 0;
    }

    public void differences(Consumer<RowDifference> out) {
        if (hasDifferences()) {
            merge(this::differs, out);
        }
    }

    /** Returns whether a row is part of a difference. */
    public boolean differs(TargetRow row) {
        return open.contains(identity(row));
    }

    /** Returns an empty set for rows, in the files of this comparison. */
    public RowBag newBag() {
        return new RowBag(hashes, new HashFile(hashFile));
    }

    private void merge(Predicate<TargetRow> isOpen, Consumer<RowDifference> out) {
        var pairs = new Pairing(keepsOtherColumns, isOpen, out);
        for (ExternalSort.Cursor sorted = tuples.sorted(); sorted.hasNext(); pairs.endKey()) {
            long key = sorted.peek()[KEY];
            long[] last = new long[VALUE + 1];
            while (sorted.hasNext() && sorted.peek()[KEY] == key) {
                long group = sorted.peek()[GROUP];
                if (group == OF_KEY) {
                    long[] next = sorted.next();
                    if ((next[REFERENCE] & 1) == 0) {
                        last = next;
                    } else if (next[VALUE] == last[VALUE]) {
                        last = new long[VALUE + 1];
                    }
                } else if (last[VALUE] == group) {
                    balance(sorted, 1, pairs);
                    last = new long[VALUE + 1];
                } else {
                    balance(sorted, 0, pairs);
                }
            }
            if (last[VALUE] != 0) {
                pairs.missing(rows.get(last[REFERENCE] >> 1));
            }
        }
    }

    /** Takes the next group of equal rows. Compaction may have left a delete without its row. */
    private void balance(ExternalSort.Cursor sorted, long expectedByKey, Pairing pairs) {
        long[] first = sorted.peek();
        long surplus = expectedByKey;
        long expected = 0;
        long found = 0;
        while (sorted.hasNext() && sorted.peek()[KEY] == first[KEY] && sorted.peek()[GROUP] == first[GROUP]) {
            long[] tuple = sorted.next();
            surplus = tuple[VALUE] == 0 ? Math.max(0, surplus - 1) : surplus + tuple[VALUE];
            expected = tuple[VALUE] > 0 ? tuple[REFERENCE] : expected;
            found = tuple[REFERENCE] & ~FOUND;
        }
        for (; surplus > 0; surplus--) {
            pairs.missing(rows.get(expected));
        }
        for (; surplus < 0; surplus++) {
            pairs.extra(rows.get(found));
        }
    }

    @Override
    public void close() {
        try (rowFile) {
            hashFile.close();
        }
    }
}
