package dev.millrace.broker.log.index;

import dev.millrace.broker.log.directory.SegmentLocation;
import dev.millrace.broker.log.disk.LogCorruptException;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The aborted transactions whose markers are in one segment, in the order of the markers. They are rare, so they stay
 * in memory after the first read. The loop writes; any thread reads.
 */
public final class AbortedTransactions {
    private static final Entry[] NONE = {};

    /**
     * An aborted transaction.
     *
     * @param lastOffset the offset of its marker
     * @param lastStableOffset the last stable offset when the marker was written; later entries do not affect reads
     *     below it
     */
    public record Entry(long producerId, long firstOffset, long lastOffset, long lastStableOffset) {}

    private final SegmentLocation location;
    private int stored;
    private volatile Entry @Nullable [] entries;

    private AbortedTransactions(SegmentLocation location, Entry @Nullable [] entries) {
        this.location = location;
        this.entries = entries;
    }

    public static AbortedTransactions empty(SegmentLocation location) {
        return new AbortedTransactions(location, NONE);
    }

    /** Reads the file on first use. */
    public static AbortedTransactions stored(SegmentLocation location) {
        return new AbortedTransactions(location, null);
    }

    /** Returns entries that are already in the file, or in a file that will be renamed to it. */
    public static AbortedTransactions known(SegmentLocation location, List<Entry> entries) {
        AbortedTransactions known = new AbortedTransactions(location, entries.toArray(NONE));
        known.stored = entries.size();
        return known;
    }

    public synchronized void add(Entry entry) throws IOException {
        Entry[] known = entries();
        Entry[] more = Arrays.copyOf(known, known.length + 1);
        more[known.length] = entry;
        entries = more;
    }

    /** Removes all entries, without reading the file. */
    public synchronized void clear() {
        entries = NONE;
        stored = 0;
    }

    /** Removes the transactions whose markers are at {@code offset} or later. */
    public synchronized void truncate(long offset) throws IOException {
        Entry[] known = entries();
        int keep = known.length;
        while (keep > 0 && known[keep - 1].lastOffset >= offset) {
            keep--;
        }
        entries = Arrays.copyOf(known, keep);
        if (keep < stored) {
            stored = 0; // the file must be rewritten
        }
    }

    /** Writes new entries to the file. Creates no file for an empty list. */
    public synchronized void store() throws IOException {
        Entry[] known = entries;
        boolean leftover = stored == 0 && file().exists();
        if (known == null || (known.length == stored && !leftover)) {
            return;
        }
        file().write(known, stored);
        stored = known.length;
    }

    /** Forces the stored entries to disk. */
    public synchronized void force() throws IOException {
        if (stored > 0) {
            file().force();
        }
    }

    /**
     * Passes on the transactions with records in [from, to).
     *
     * @return whether later segments can be skipped
     */
    public boolean collect(long from, long to, Consumer<Entry> found) throws IOException {
        for (Entry entry : entries()) {
            if (entry.lastOffset >= from && entry.firstOffset < to) {
                found.accept(entry);
            }
            if (entry.lastStableOffset >= to) {
                return true;
            }
        }
        return false;
    }

    private Entry[] entries() throws IOException {
        Entry[] known = entries;
        return known != null ? known : load();
    }

    private synchronized Entry[] load() throws IOException {
        Entry[] known = entries;
        if (known != null) {
            return known;
        }
        known = file().read();
        if (known == null) {
            // The file was valid when the log was opened.
            throw new LogCorruptException(file().description() + " is damaged: restart the broker to rebuild it, or"
                    + " restore the file from a copy or a replica");
        }
        stored = known.length;
        entries = known;
        return known;
    }

    /** Not kept, because its paths would take heap for each segment. */
    private TransactionIndexFile file() {
        return new TransactionIndexFile(location);
    }
}
