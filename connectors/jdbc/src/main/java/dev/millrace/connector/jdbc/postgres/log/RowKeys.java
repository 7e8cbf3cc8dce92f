package dev.millrace.connector.jdbc.postgres.log;

import dev.millrace.connector.jdbc.postgres.log.Message.Row;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Passes a slot's messages on, and completes those of two kinds of table. One has an {@link IdentityIndex} without the primary key.
 *
 * <p>The other has a deferrable key, which two rows may share within a transaction. In {@code SET id = id + 1}, the first row takes the key 2
 * before the second leaves it. So a row that leaves a key that its transaction has given to a row is followed by a lookup of that key.
 */
final class RowKeys {

    /** Lists the tables with a deferrable key, without a name, and the columns of each identity index. */
    private static final String QUERY = """
            SELECT indrelid, '' FROM pg_index WHERE indisprimary AND NOT indimmediate
            UNION ALL
            SELECT indrelid, attname FROM pg_index JOIN pg_attribute ON attrelid = indrelid AND attnum = ANY (indkey[0:indnkeyatts - 1])
            WHERE indisreplident""";

    private final Queries sql;
    private final Map<Integer, Message.Layout> layouts;
    private final AtomicLong freeBytes = new AtomicLong(Runtime.getRuntime().maxMemory() / 16);
    private final Map<Integer, IdentityIndex> indexes = new HashMap<>();
    private final Map<Integer, List<String>> deferrableKeys = new HashMap<>();

    /** By the hash of a key, the last transaction that has given it to a row. A collision costs only a lookup. */
    private final long[] arrivalLsns = new long[1 << 14];

    private long commitLsn;
    private @Nullable Row remaining;

    /** @param layouts has each layout before the next message is polled */
    RowKeys(Queries sql, Map<Integer, Message.Layout> layouts) {
        this.sql = sql;
        this.layouts = layouts;
    }

    @SuppressWarnings("ReferenceEquality") // Each version of a table has its own object.
    void follow(Map<Integer, PublishedTable> tables) throws SQLException {
        for (var known : Map.copyOf(indexes).entrySet()) {
            if (known.getValue().table != tables.get(known.getKey())) {
                known.getValue().clear();
                indexes.remove(known.getKey());
            }
        }
        deferrableKeys.clear();
        Map<Integer, List<String>> found = new HashMap<>();
        sql.forEach(
                QUERY,
                row -> found.computeIfAbsent((int) row.getLong(1), oid -> new ArrayList<>())
                        .add(row.getString(2)));
        for (var each : tables.entrySet()) {
            int oid = each.getKey();
            List<String> index = found.getOrDefault(oid, new ArrayList<>());
            List<String> key = each.getValue().table.relation().primaryKey();
            if (index.removeIf(String::isEmpty)) {
                deferrableKeys.put(oid, key);
            }
            if (!index.isEmpty() && !index.containsAll(key) && !indexes.containsKey(oid)) {
                indexes.put(oid, new IdentityIndex(sql, oid, each.getValue(), index, freeBytes));
            }
        }
    }

    /** As {@link SlotStream#poll}. */
    Message poll(SlotStream stream, long waitMs) throws SQLException, InterruptedException {
        Message message = remaining == null ? stream.poll(waitMs) : remaining;
        remaining = null;
        if (message instanceof Message.Begin begin) {
            commitLsn = begin.commitLsn();
        }
        if (!(message instanceof Row row)
                || row.role() == Row.Role.REMAINING
                || (indexes.isEmpty() && deferrableKeys.isEmpty())) {
            return message;
        }
        Message.Layout layout = Objects.requireNonNull(layouts.get(row.table()));
        IdentityIndex index = indexes.get(row.table());
        Row keyed = index == null ? row : index.complete(row, layout, commitLsn);
        List<String> key = deferrableKeys.get(row.table());
        return key == null ? keyed : followKey(keyed, layout.places(key));
    }

    private Row followKey(Row row, int[] key) {
        String left = row.isInsert() ? null : row.text(true, key);
        String taken = row.text(false, key);
        if (Objects.equals(left, taken)) {
            return row;
        }
        if (taken != null) {
            arrivalLsns[slot(taken)] = commitLsn;
        }
        if (left == null || row.before() == null || arrivalLsns[slot(left)] != commitLsn) {
            return row;
        }
        var wanted = new Message.Values(new byte[row.before().texts().length][], new BitSet());
        for (int place : key) {
            wanted.texts()[place] = row.before().texts()[place];
        }
        remaining = new Row(row.table(), false, null, wanted, left.length(), Row.Role.REMAINING);
        return row.with(row.before(), Row.Role.LEAVING);
    }

    private int slot(String key) {
        return Math.floorMod(key.hashCode(), arrivalLsns.length);
    }
}
