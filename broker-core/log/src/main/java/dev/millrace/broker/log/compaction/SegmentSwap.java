package dev.millrace.broker.log.compaction;

import dev.millrace.broker.log.batch.BatchScan;
import dev.millrace.broker.log.directory.LogFileNames;
import dev.millrace.broker.log.directory.SegmentLocation;
import dev.millrace.broker.log.disk.Disk;
import dev.millrace.broker.log.disk.DiskFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces segments with a cleaned one. After a crash at any point, either the old segments or the new one is complete:
 *
 * <pre>
 *   suffix     state                                        after a crash
 *   .cleaned   being written                                deleted at the next start
 *   .swap      complete and on disk; .log is renamed last   the next start finishes the swap
 *   (none)     old segments are deleted; .log is renamed last
 * </pre>
 *
 * <p>The directory is synced before and after the {@code .log} is renamed, because its suffix vouches for all other
 * files. A segment in a swap always has a {@code .txnindex} with a checksum. If one of its files is missing, it has
 * already been renamed.
 */
public final class SegmentSwap {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentSwap.class);

    private final SegmentLocation location;
    private final Disk disk;

    public SegmentSwap(SegmentLocation location) {
        this.location = location;
        this.disk = location.disk();
    }

    void deleteCleaned() throws IOException {
        for (String suffix : SegmentLocation.FILES) {
            disk.delete(location.path(suffix + LogFileNames.CLEANED));
        }
    }

    /** Makes the swap final: after a crash it is finished, not undone. */
    public void commit() throws IOException {
        for (String suffix : SegmentLocation.COMPANIONS) {
            rename(suffix, LogFileNames.CLEANED, LogFileNames.SWAP);
        }
        disk.syncDirectory(location.directory());
        rename(LogFileNames.LOG, LogFileNames.CLEANED, LogFileNames.SWAP);
        disk.syncDirectory(location.directory());
    }

    /**
     * Deletes the old segments and gives the new one its final name.
     *
     * @param replaced the base offsets of the old segments, except the first, whose name is reused
     * @param hasAborted whether the transaction index has entries
     */
    public void complete(Iterable<Long> replaced, boolean hasAborted) throws IOException {
        for (long base : replaced) {
            new SegmentLocation(disk, location.directory(), base).delete();
        }
        for (String suffix : SegmentLocation.COMPANIONS) {
            if (disk.exists(location.path(suffix + LogFileNames.SWAP))) {
                rename(suffix, LogFileNames.SWAP, "");
            }
        }
        disk.syncDirectory(location.directory());
        rename(LogFileNames.LOG, LogFileNames.SWAP, "");
        disk.syncDirectory(location.directory());
        if (!hasAborted) {
            disk.delete(location.path(LogFileNames.TRANSACTION_INDEX));
            disk.delete(location.path(LogFileNames.TRANSACTION_CHECKSUM));
        }
    }

    private void rename(String suffix, String from, String to) throws IOException {
        disk.rename(location.path(suffix + from), location.path(suffix + to));
    }

    /**
     * Handles swaps that a crash has interrupted, before the log is opened: finishes committed ones and deletes the
     * others.
     *
     * @return the entries of the directory afterwards
     */
    public static List<Disk.Entry> finishInterrupted(Disk disk, String directory) throws IOException {
        List<Disk.Entry> entries = disk.list(directory);
        Set<String> leftovers = new HashSet<>();
        TreeSet<Long> swaps = new TreeSet<>();
        List<Long> segments = new ArrayList<>();
        for (Disk.Entry entry : entries) {
            String name = entry.name();
            OptionalLong swap = LogFileNames.offsetIn(name, LogFileNames.LOG + LogFileNames.SWAP);
            OptionalLong segment = LogFileNames.offsetIn(name, LogFileNames.LOG);
            if (swap.isPresent()) {
                swaps.add(swap.getAsLong());
            } else if (segment.isPresent()) {
                segments.add(segment.getAsLong());
            } else if (name.endsWith(LogFileNames.CLEANED)
                    || name.endsWith(LogFileNames.SWAP)
                    || name.endsWith(LogFileNames.DELETED)) {
                leftovers.add(name);
            }
        }
        for (String name : leftovers) {
            boolean ofSwap = swaps.stream().anyMatch(base -> isCompanion(name, base));
            if (!ofSwap) {
                disk.delete(directory + '/' + name);
            }
        }
        for (long base : swaps) {
            finish(new SegmentLocation(disk, directory, base), segments);
        }
        return leftovers.isEmpty() && swaps.isEmpty() ? entries : disk.list(directory);
    }

    private static boolean isCompanion(String name, long base) {
        return SegmentLocation.FILES.stream()
                .anyMatch(suffix -> name.equals(LogFileNames.of(base, suffix + LogFileNames.SWAP)));
    }

    private static void finish(SegmentLocation location, List<Long> segments) throws IOException {
        long base = location.baseOffset();
        long lastOffset = base;
        try (DiskFile log = location.disk().open(location.path(LogFileNames.LOG + LogFileNames.SWAP), false)) {
            BatchScan scan = new BatchScan(log, 0, Math.toIntExact(log.size()));
            while (scan.next()) {
                lastOffset = scan.lastOffset();
            }
        }
        long last = lastOffset;
        LOG.info(
                "log={} baseOffset={} lastOffset={} action=finish an interrupted segment swap",
                location.directory(),
                base,
                last);
        // Keeps the transaction index even if it is empty. Readers accept that.
        new SegmentSwap(location)
                .complete(
                        segments.stream()
                                .filter(other -> other > base && other <= last)
                                .sorted()
                                .toList(),
                        true);
    }
}
