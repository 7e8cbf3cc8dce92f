package dev.millrace.streams.operator.rank;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.state.ChangelogFormat;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the rows of one group in their {@link Tier}s. The final and leading rows are in memory too. Each single write keeps the order between
 * the tiers, so any prefix of the changelog is a valid state.
 */
final class Group {

    private static final int RESERVE_MIN = 16;

    /** A scan promotes one in so many trailing rows. A falling leader then costs that many reads, whatever the size of the group. */
    private static final int ROWS_PER_PROMOTION = 64;

    private static final int PROMOTIONS_MAX = 32_768;
    private static final int EMPTY_GROUP_BYTES = 320;

    private final RowTable table;
    private final ChangelogFormat format;
    private final Comparator<Candidate> order;
    private final Bytes name;
    private final int size;
    private final NavigableSet<Candidate> finals;
    private final NavigableSet<Candidate> leaders;
    private final Map<RowId, Candidate> inMemory = new HashMap<>();
    private boolean mayHaveTrailing;
    private int leadersMax;
    private long heapBytes = EMPTY_GROUP_BYTES;

    /** Loads a group. */
    Group(Bytes name, int size, Comparator<Candidate> order, RowTable table, ChangelogFormat format) {
        this.name = name;
        this.size = size;
        this.order = order;
        this.table = table;
        this.format = format;
        this.finals = new TreeSet<>(order);
        this.leaders = new TreeSet<>(order);
        table.scan(name, Tier.FINAL, this::load);
        this.leadersMax = Math.max(leadersMin(), leaders.size());
    }

    /** Sets the value of a row. Null deletes it. */
    void update(RowId id, byte @Nullable [] value, long timestampMs) {
        Candidate last = leaders.isEmpty() ? null : leaders.last();
        Tier from = take(id);
        if (value == null) {
            if (from != null) {
                table.delete(id, from, timestampMs);
            }
            return;
        }
        Candidate row = Candidate.read(id, value, format);
        if (mayHaveTrailing && (last == null || order.compare(row, last) > 0)) {
            table.put(id, from, Tier.TRAILING, value, timestampMs);
            return;
        }
        table.put(id, from, Tier.LEADING, value, timestampMs);
        remember(row, leaders);
        if (leaders.size() > leadersMax) {
            Candidate worst = leaders.last();
            table.put(worst.id(), take(worst.id()), Tier.TRAILING, worst.bytes(), timestampMs);
            mayHaveTrailing = true;
        }
    }

    /** Marks an open row as final, and deletes the final row that N others beat. No rank changes. */
    void close(RowId id, long timestampMs) {
        Candidate row = inMemory.get(id);
        if (row == null) {
            row = Candidate.read(id, requireNonNull(table.get(id, Tier.TRAILING)), format);
        }
        Tier from = requireNonNull(take(id));
        if (finals.size() >= size && order.compare(row, finals.last()) > 0) {
            table.delete(id, from, timestampMs);
            return;
        }
        table.put(id, from, Tier.FINAL, row.bytes(), timestampMs);
        remember(row, finals);
        while (finals.size() > size) {
            RowId worst = finals.last().id();
            table.delete(worst, requireNonNull(take(worst)), timestampMs);
        }
    }

    /** Returns the best N rows in their order. */
    List<Candidate> best(long timestampMs) {
        if (mayHaveTrailing && leaders.size() < size) {
            refill(timestampMs);
        }
        var best = new ArrayList<>(finals);
        for (Iterator<Candidate> rows = leaders.iterator(); rows.hasNext() && best.size() < finals.size() + size; ) {
            best.add(rows.next());
        }
        if (!finals.isEmpty()) {
            best.sort(order); // This merges two sorted runs, in linear time.
        }
        return best.subList(0, Math.min(size, best.size()));
    }

    long heapBytes() {
        return heapBytes;
    }

    /** Promotes the best trailing rows. */
    private void refill(long timestampMs) {
        var selection = new Selection(order, Math.max(leadersMin(), PROMOTIONS_MAX));
        table.scan(name, Tier.TRAILING, row -> {
            selection.offer(Candidate.read(row.id(), row.value(), format));
            return true;
        });
        leadersMax = leadersMin() + (int) Math.min(PROMOTIONS_MAX, selection.offered() / ROWS_PER_PROMOTION);
        List<Candidate> promoted = selection.best(leadersMax - leaders.size());
        for (Candidate row : promoted) {
            table.put(row.id(), Tier.TRAILING, Tier.LEADING, row.bytes(), timestampMs);
            remember(row, leaders);
        }
        mayHaveTrailing = promoted.size() < selection.offered();
    }

    private int leadersMin() {
        return 2 * size + RESERVE_MIN;
    }

    private boolean load(RowTable.Stored row) {
        mayHaveTrailing = row.tier() == Tier.TRAILING;
        if (!mayHaveTrailing) {
            remember(Candidate.read(row.id(), row.value(), format), row.tier() == Tier.FINAL ? finals : leaders);
        }
        return !mayHaveTrailing;
    }

    private void remember(Candidate row, NavigableSet<Candidate> tier) {
        tier.add(row);
        inMemory.put(row.id(), row);
        heapBytes += row.heapBytes();
    }

    /** Removes a row from memory, and returns its tier in the table; null if the group has no such row. */
    private @Nullable Tier take(RowId id) {
        Candidate row = inMemory.remove(id);
        if (row == null) {
            return mayHaveTrailing && table.get(id, Tier.TRAILING) != null ? Tier.TRAILING : null;
        }
        heapBytes -= row.heapBytes();
        if (leaders.remove(row)) {
            return Tier.LEADING;
        }
        finals.remove(row);
        return Tier.FINAL;
    }
}
