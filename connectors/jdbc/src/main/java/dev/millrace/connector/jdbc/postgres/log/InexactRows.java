package dev.millrace.connector.jdbc.postgres.log;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The rows that have got values of a later transaction from a {@linkplain Lookups lookup}. Such a row is right again with its next change, and at
 * the latest where the log ended at the lookup. While there is one, the rows together are no state that the database has had.
 */
final class InexactRows {

    static final int ROWS_MAX = 10_000;

    private record Row(int table, List<ByteBuffer> key) {
        Row(int table, byte[][] key) {
            this(table, Arrays.stream(key).map(ByteBuffer::wrap).toList());
        }
    }

    /** The position from which each row is exact, the earliest first. */
    private final Map<Row, Long> rows = new LinkedHashMap<>();

    /** The same for the rows beyond the limit, by their tables. */
    private final Map<Integer, Long> others = new HashMap<>();

    void add(int table, byte[][] key, long exactFromLsn) {
        rows.put(new Row(table, key), exactFromLsn);
        if (rows.size() > ROWS_MAX) {
            Row earliest = rows.keySet().iterator().next();
            others.merge(earliest.table(), rows.remove(earliest), Math::max);
        }
    }

    void onChange(int table, byte[][] key) {
        if (!rows.isEmpty()) {
            rows.remove(new Row(table, key));
        }
    }

    boolean areExactAt(long lsn) {
        for (Iterator<Long> each = rows.values().iterator(); each.hasNext() && each.next() <= lsn; ) {
            each.remove();
        }
        others.values().removeIf(fromLsn -> fromLsn <= lsn);
        return rows.isEmpty() && others.isEmpty();
    }

    /** Returns whether a table had such a row at the last {@link #areExactAt}. */
    boolean areIn(int table) {
        return others.containsKey(table) || rows.keySet().stream().anyMatch(row -> row.table() == table);
    }
}
