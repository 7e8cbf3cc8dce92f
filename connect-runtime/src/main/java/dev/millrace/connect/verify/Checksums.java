package dev.millrace.connect.verify;

import dev.millrace.connect.mirror.Scratch;
import dev.millrace.rows.connect.verify.TargetRow;
import java.util.Arrays;
import java.util.function.Supplier;

/** Sums the hashes of both sides in buckets of keys. That takes neither a sort nor a file, and is enough where all rows agree. */
public final class Checksums implements RowSides {

    private static final int BUCKET_BITS = 18;

    private final long[] balances = new long[1 << BUCKET_BITS];
    private final long[] lastKeys = new long[1 << BUCKET_BITS];
    private final RowHasher hashes;

    public Checksums(long seed) {
        this.hashes = new RowHasher(seed);
    }

    /** A key with several records leaves its bucket in doubt. The last keys mostly tell that where the target has a row for each of them. */
    @Override
    public void expected(TargetRow row) {
        hashes.compute(row);
        int bucket = bucket(hashes.key);
        boolean undoes =
                row.effect().removes() || (row.effect() == TargetRow.Effect.REPLACES && lastKeys[bucket] == hashes.key);
        balances[bucket] += undoes ? RowHasher.mix(hashes.key) : hashes.row;
        lastKeys[bucket] = hashes.key;
    }

    @Override
    public void found(TargetRow row) {
        hashes.compute(row);
        balances[bucket(hashes.key)] -= hashes.row;
    }

    public boolean agree() {
        return Arrays.stream(balances).allMatch(balance -> balance == 0);
    }

    /** Returns the comparison for a second reading, which takes only the rows of the buckets in doubt. It closes the files. */
    public RowComparison comparison(Supplier<Scratch> files, boolean keepsOtherColumns) {
        return new RowComparison(hashes, key -> balances[bucket(key)] != 0, files, keepsOtherColumns);
    }

    /** Returns a comparison of all rows, in place of a first reading. */
    public RowComparison comparisonOfAll(Supplier<Scratch> files, boolean keepsOtherColumns) {
        return new RowComparison(hashes, _ -> true, files, keepsOtherColumns);
    }

    private static int bucket(long key) {
        return (int) (key >>> (Long.SIZE - BUCKET_BITS));
    }
}
