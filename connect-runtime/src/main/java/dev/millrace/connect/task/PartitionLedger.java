package dev.millrace.connect.task;

import dev.millrace.rows.consumer.FetchedBlock;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Counts the records that a sink reads from one partition. A record counts once, however often a rewind, a retry or a
 * rebalance delivers it. Records before the first position belong to an earlier process and never count. Thread-safe.
 */
public final class PartitionLedger {

    private static final int GAPS_MAX = 100;
    private static final int SET_ASIDE_REMEMBERED_MAX = 1_000;

    /** The ranges of offsets below {@link #end} that a seek has passed, from the first to the one after the last. */
    private final NavigableMap<Long, Long> gaps = new TreeMap<>();

    private final NavigableSet<Long> setAsideOffsets = new TreeSet<>();

    private long position;

    /** The highest position so far. */
    private long end;

    /** Records below this offset may have been delivered twice. */
    private long rewoundEnd;

    /** The first offset for which {@link #setAsideOffsets} is complete. */
    private long rememberedFrom;

    private long read;
    private long filtered;
    private long setAside;

    PartitionLedger(long firstPosition) {
        startAt(firstPosition);
    }

    private void startAt(long offset) {
        gaps.clear();
        setAsideOffsets.clear();
        position = offset;
        end = offset;
        rewoundEnd = offset;
        rememberedFrom = offset;
    }

    public synchronized void onSeek(long offset) {
        if (offset > end) {
            gaps.put(end, offset);
            end = offset;
        } else if (offset < end) {
            rewoundEnd = end;
        }
        if (gaps.size() > GAPS_MAX) {
            gaps.pollFirstEntry();
        }
        position = offset;
    }

    /** Counts a record. Returns whether it is read for the first time. */
    public synchronized boolean onRead(long offset) {
        return count(offset);
    }

    public synchronized void onRead(FetchedBlock records) {
        for (int row = 0; row < records.size(); row++) {
            count(records.offset(row));
        }
    }

    private boolean count(long offset) {
        if (offset < position) {
            startAt(offset); // The consumer was beyond the end of the log, so these are other records.
        }
        boolean first = offset >= end || closeGap(offset);
        position = offset + 1;
        end = Math.max(end, position);
        if (first) {
            read++;
        }
        return first;
    }

    /** Removes the offsets from the position to this record from their gap. Returns whether the record was in one. */
    private boolean closeGap(long offset) {
        Map.Entry<Long, Long> gap = gaps.isEmpty() ? null : gaps.floorEntry(offset);
        if (gap == null || offset >= gap.getValue()) {
            return false;
        }
        gaps.remove(gap.getKey());
        if (gap.getKey() < position) {
            gaps.put(gap.getKey(), position);
        }
        if (offset + 1 < gap.getValue()) {
            gaps.put(offset + 1, gap.getValue());
        }
        return true;
    }

    /** Counts a dropped record. Call it only for the record's first read. */
    public synchronized void onFiltered() {
        filtered++;
    }

    /** Counts a failed record. Connectors report those late and out of order, and also at a second delivery. */
    public synchronized void onSetAside(long offset) {
        boolean countedBefore = offset < rewoundEnd && offset < rememberedFrom;
        if (!countedBefore && setAsideOffsets.add(offset)) {
            setAside++;
        }
        if (setAsideOffsets.size() > SET_ASIDE_REMEMBERED_MAX) {
            long oldest = setAsideOffsets.first();
            setAsideOffsets.remove(oldest);
            rememberedFrom = Math.max(rememberedFrom, oldest + 1);
        }
    }

    synchronized long position() {
        return position;
    }

    synchronized ConnectorLedger.Totals totals() {
        long passedOver = gaps.entrySet().stream()
                .mapToLong(gap -> gap.getValue() - gap.getKey())
                .sum();
        return new ConnectorLedger.Totals(read, filtered, setAside, passedOver);
    }
}
