package dev.millrace.streams.operator.relation;

import dev.millrace.rows.MessageDigests;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.relation.store.StoreEntry;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.plan.relation.Rows;
import dev.millrace.streams.record.stored.StoredRows;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** Identifies each copy of a row by the row's hash and the copy's number. The same rows get the same ids, in any order and in any run. */
final class IdentifyOperator extends StatefulOperator {

    private static final int HASH_BYTES = 16;

    private final MessageDigest digest = MessageDigests.sha256();

    IdentifyOperator(OperatorSetup setup, RelationStep.Identify step) {
        super(setup, step);
    }

    @Override
    void onChange(@Nullable Object[] row, long weight, long timestampMs) {
        maybeLogNewKeys();
        byte[] hash = Arrays.copyOf(digest.digest(StoredRows.toBytes(row)), HASH_BYTES);
        StoreEntry.Plain entry = store.entry(hash, StoreEntry.Plain::new);
        long before = entry.number(0);
        long after = before + weight;
        store.set(entry, after == 0 ? null : new Object[] {after});
        String prefix = HexFormat.of().formatHex(hash) + "-";
        for (long copy = Math.min(before, after) + 1; copy <= Math.max(before, after); copy++) {
            send(Rows.append(row, prefix + copy), Long.signum(weight), timestampMs);
        }
    }
}
