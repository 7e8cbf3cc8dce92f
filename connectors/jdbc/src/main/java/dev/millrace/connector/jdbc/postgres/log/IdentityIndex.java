package dev.millrace.connector.jdbc.postgres.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.connector.jdbc.source.log.ChangeLog;
import dev.millrace.rows.contract.problem.Code;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Knows the primary key of each row of a table whose replica identity lacks it. The log has no such key for a delete, and does not tell that
 * an update has changed it. The keys are read once, and then follow the log. A change with an unknown key causes a reading of the table.
 */
final class IdentityIndex {

    /** A table with a higher estimate is compared. */
    static final int ROWS_MAX = 100_000;

    private static final int ENTRY_BYTES = 140;
    private static final String QUERY = """
            SELECT texts FROM (
                SELECT texts, sum(pg_column_size(texts) + %s) OVER (ROWS UNBOUNDED PRECEDING) AS bytes
                FROM (SELECT ARRAY[%s] AS texts FROM %s LIMIT %s) found) sized
            WHERE bytes < ?""";

    private final Queries sql;
    final PublishedTable table;
    private final List<String> index;
    private final List<String> key;
    private final ChangeLog.Condition endOfWriters;

    /** The memory that is left for all tables of the log. */
    private final AtomicLong freeBytes;

    private final Map<String, String> keys = new HashMap<>();
    private boolean isRead;
    private boolean hasWarned;

    /** The keys may already have the changes before this position. */
    private long readAtLsn;

    IdentityIndex(Queries sql, int oid, PublishedTable table, List<String> index, AtomicLong freeBytes)
            throws SQLException {
        this.sql = sql;
        this.table = table;
        this.index = index;
        this.key = table.table.relation().primaryKey();
        this.freeBytes = freeBytes;
        this.endOfWriters = PostgresLog.endOfWriters(sql, Integer.toUnsignedLong(oid));
        tryToRead();
    }

    /** The table's next change tries again if it is locked, or has a writer whose changes from before its publication the log lacks. */
    private void tryToRead() throws SQLException {
        try {
            if (endOfWriters.holds()) {
                read();
                isRead = true;
            }
        } catch (SQLException e) {
            if (!Publication.LOCKED.equals(e.getSQLState()) && !PostgresLog.isOfAlteredTable(e)) {
                throw e;
            }
        }
        readAtLsn = PostgresLog.end(sql);
    }

    private void read() throws SQLException {
        clear();
        String values = List.of(index, key).stream()
                .flatMap(List::stream)
                .map(name -> "concat(\"" + name.replace("\"", "\"\"") + "\")")
                .collect(Collectors.joining(", "));
        long room = Math.max(0, freeBytes.get());
        sql.forEach(
                QUERY.formatted(ENTRY_BYTES, values, table.table.relation().sql(), room / ENTRY_BYTES),
                row -> {
                    List<String> texts = List.of((String[]) row.getArray(1).getArray());
                    put(
                            String.join("\0", texts.subList(0, index.size())),
                            String.join("\0", texts.subList(index.size(), texts.size())));
                },
                room);
    }

    /** Follows a change, and returns it with its old key if that is known. */
    Message.Row complete(Message.Row row, Message.Layout layout, long commitLsn) throws SQLException {
        if (!isRead && commitLsn >= readAtLsn) {
            tryToRead();
        }
        int[] indexPlaces = layout.places(index);
        int[] keyPlaces = layout.places(key);
        String oldIdentity = row.isInsert() ? null : row.text(true, indexPlaces);
        String oldKey = remove(oldIdentity);
        String identity = row.text(false, indexPlaces);
        String newKey = row.text(false, keyPlaces);
        if (identity != null && newKey != null) {
            put(identity, newKey);
        }
        if (row.isInsert()) {
            return row.with(null, Message.Row.Role.KEYED);
        }
        if (oldKey == null && oldIdentity != null && commitLsn >= readAtLsn && !hasWarned) {
            hasWarned = true;
            Code.NO_CHANGE_LOG.warn(
                    "The log lacks the old keys of {}, and memory holds only some, so its changes cause readings; run: ALTER TABLE {} REPLICA IDENTITY FULL",
                    table.table.rows().subject(),
                    table.table.relation().sql());
        }
        if (oldKey == null
                || commitLsn < readAtLsn
                || Arrays.stream(keyPlaces).anyMatch(place -> place < 0)
                || !Arrays.stream(indexPlaces).allMatch(layout.identity()::get)) {
            return row;
        }
        Message.Values old = row.before() == null
                ? new Message.Values(new byte[layout.columns().size()][], new BitSet())
                : row.before();
        String[] texts = oldKey.split("\0", -1);
        for (int i = 0; i < texts.length; i++) {
            old.texts()[keyPlaces[i]] = texts[i].getBytes(UTF_8);
        }
        return row.with(old, Message.Row.Role.KEYED);
    }

    private void put(String identity, String primaryKey) {
        remove(identity);
        if (freeBytes.get() > 0) {
            keys.put(identity, primaryKey);
            freeBytes.addAndGet(-bytes(identity, primaryKey));
        }
    }

    private @Nullable String remove(@Nullable String identity) {
        String primaryKey = keys.remove(identity);
        if (identity != null && primaryKey != null) {
            freeBytes.addAndGet(bytes(identity, primaryKey));
        }
        return primaryKey;
    }

    /** Gives its memory back. */
    void clear() {
        List.copyOf(keys.keySet()).forEach(this::remove);
    }

    private static long bytes(String identity, String primaryKey) {
        return (long) ENTRY_BYTES + identity.length() + primaryKey.length();
    }
}
