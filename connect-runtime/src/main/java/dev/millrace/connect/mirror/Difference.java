package dev.millrace.connect.mirror;

import dev.millrace.rows.MessageDigests;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Finds the rows to send and the records to delete. Rows and records become fingerprints, which a sort brings together: by their key,
 * or without one by their value. Each has a place, a number that grows in the order of its kind.
 */
final class Difference {

    /** In place of the record that a row replaces. */
    static final long NONE = -1;

    // The parts of a fingerprint, after two of its identity.
    private static final int COPY = 2;
    private static final int PLACE = 3;
    private static final int VALUE = 4;

    /** As {@link #COPY}, sorts the rows before the records. Those of equal keyless rows have the hash of their made-up key there. */
    private static final long ROW = Long.MIN_VALUE;

    /** As {@link #COPY}, follows the rows of a key that a log has changed. */
    private static final long CHANGE = ROW + 2;

    /** As {@link #VALUE}. */
    private static final long TOMBSTONE = 0;

    /** The hash resists collisions, since users choose the texts. */
    private final MessageDigest digest = MessageDigests.sha256();

    private final ExternalSort fingerprints;
    private final ExternalSort sends;
    private final ExternalSort deletes;
    private ExternalSort.@Nullable Cursor sorted;
    private boolean sendsAll;
    private boolean keepsMissingRows;

    // Of the present identity.
    private long[] lastRow = {};
    private long rows;
    private long delivered;
    private long replaced = NONE;
    private boolean isChanged;

    Difference(Scratch scratch, ExternalSort.Limits limits) {
        fingerprints = new ExternalSort(scratch, VALUE + 1, limits);
        sends = new ExternalSort(scratch, 3, limits);
        deletes = new ExternalSort(scratch, 2, limits);
    }

    /** Sends the unchanged rows too. Those without a key are deleted first. */
    void sendAll() {
        sendsAll = true;
    }

    /** Deletes no record whose row is missing. */
    void keepMissingRows() {
        keepsMissingRows = true;
    }

    /** Adds a row of the table. Of several with one key, the last one counts. */
    void addRow(long place, byte @Nullable [] key, byte[] value) {
        add(key == null ? value : key, key == null, ROW, place, hash(value));
    }

    /** @param keylessRow the row that a record with a made-up key adds or deletes */
    void addRecord(long place, byte[] key, byte @Nullable [] value, byte @Nullable [] keylessRow) {
        add(
                keylessRow == null ? key : keylessRow,
                keylessRow != null,
                keylessRow == null ? 0 : hash(key),
                place,
                value == null ? TOMBSTONE : hash(value));
    }

    /** Leaves a key as it is. Returns false if the comparing has begun, so the caller must do that. */
    boolean addChange(byte[] key) {
        if (sorted == null) {
            add(key, false, CHANGE, 0, 0);
        }
        return sorted == null;
    }

    private void add(byte[] identity, boolean isKeyless, long copy, long place, long value) {
        ByteBuffer id = ByteBuffer.wrap(digest.digest(identity));
        fingerprints.add(id.getLong(), (id.getLong() << 1) | (isKeyless ? 1 : 0), copy, place, value);
    }

    /** Returns an odd number, so neither {@link #ROW} nor {@link #TOMBSTONE}. */
    private long hash(byte[] bytes) {
        return ByteBuffer.wrap(digest.digest(bytes)).getLong() | 1;
    }

    /** Compares the next fingerprints, after all are added. Returns whether more are left. */
    boolean compare(int count) {
        ExternalSort.Cursor all = sorted == null ? fingerprints.sorted() : sorted;
        sorted = all;
        for (int i = 0; i < count && all.hasNext(); i++) {
            long[] print = all.next();
            int sameParts = all.hasNext() ? Arrays.mismatch(print, all.peek()) : 0;
            boolean isKeyless = (print[1] & 1) == 1;
            if (print[COPY] == ROW) {
                lastRow = print;
                rows = isKeyless ? rows + 1 : 1;
            } else if (print[COPY] == CHANGE) {
                isChanged = true;
            } else if (sameParts <= COPY && !isChanged) {
                onLastRecordOfKey(print, isKeyless);
            }
            if (sameParts < COPY) {
                onEndOfIdentity();
            }
        }
        return all.hasNext();
    }

    private void onLastRecordOfKey(long[] record, boolean isKeyless) {
        replaced = isKeyless ? NONE : record[PLACE];
        if (record[VALUE] == TOMBSTONE || (keepsMissingRows && delivered == rows)) {
            return;
        }
        if (sendsAll && isKeyless) {
            deletes.add(record[PLACE], 0);
        } else if (delivered == rows) {
            deletes.add(record[PLACE], rows);
        } else if (!sendsAll && record[VALUE] == lastRow[VALUE]) {
            delivered++;
        }
    }

    private void onEndOfIdentity() {
        if (delivered < rows && !isChanged) {
            sends.add(lastRow[PLACE], rows - delivered, replaced);
        }
        rows = 0;
        delivered = 0;
        isChanged = false;
        replaced = NONE;
    }

    /** Returns for each record to delete its place, and the number of equal rows that stay. */
    ExternalSort.Cursor deletes() {
        return deletes.sorted();
    }

    /** Returns for each row to send its place, the number of its copies, and the place of the record that it replaces. */
    ExternalSort.Cursor sends() {
        return sends.sorted();
    }
}
