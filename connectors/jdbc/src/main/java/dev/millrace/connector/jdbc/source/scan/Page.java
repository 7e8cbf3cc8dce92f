package dev.millrace.connector.jdbc.source.scan;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The first rows of a range, in order.
 *
 * @param hasMore whether the range may have further rows
 */
public record Page(List<ScannedRow> rows, boolean hasMore) {

    public boolean endsWithUnreadRow() {
        return !rows.isEmpty() && rows.get(rows.size() - 1).isUnread();
    }

    /** Returns the page without a last group that may go on behind it. The next page begins after a key, not within one. */
    Page wholeGroups() {
        return hasMore ? first(lastGroupStart()) : this;
    }

    /** Returns the rows before the first gap in the numbers. No row can appear between these later. */
    Page beforeGap(Key position) {
        Key previous = position;
        for (int i = 0; i < rows.size(); i++) {
            Key key = rows.get(i).key();
            if (!key.equals(previous) && !key.follows(previous)) {
                return first(i);
            }
            previous = key;
        }
        return this;
    }

    /**
     * Returns the groups before the first one with an uncommitted row.
     *
     * @param all the first rows of the range including uncommitted ones, read before this page
     */
    Page beforeUncommitted(Page all) {
        List<Key> written = all.rows.stream().map(ScannedRow::key).toList();
        Map<Key, Integer> ends = new HashMap<>();
        for (int i = 0; i < rows.size(); i++) {
            ends.put(rows.get(i).key(), i + 1);
        }
        int count = all.hasMore ? all.lastGroupStart() : written.size();
        int safe = 0;
        int groupSize = 0;
        for (int i = 0; i < count; i++) {
            Key key = written.get(i);
            groupSize++;
            if (i + 1 == count || !written.get(i + 1).equals(key)) {
                int end = ends.getOrDefault(key, 0);
                if (end < groupSize || !rows.get(end - groupSize).key().equals(key)) {
                    return first(safe);
                }
                safe = end;
                groupSize = 0;
            }
        }
        return all.hasMore ? first(safe) : this;
    }

    private Page first(int count) {
        return new Page(rows.subList(0, count), true);
    }

    /** Equal numbers are neighbours. Equal texts may have others between them that the database takes as equal too. */
    private int lastGroupStart() {
        int start = rows.size() - 1;
        Key last = rows.get(start).key();
        for (int i = start - 1; i >= 0; i--) {
            if (rows.get(i).key().equals(last)) {
                start = i;
            } else if (last.isNumber()) {
                break;
            }
        }
        return start;
    }
}
