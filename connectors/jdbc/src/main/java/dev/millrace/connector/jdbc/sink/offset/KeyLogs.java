package dev.millrace.connector.jdbc.sink.offset;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.sink.table.TableNotes;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.RowHashes;
import dev.millrace.rows.table.RecordJson;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;

/**
 * Stores which keys each partition has written to each table, in one log for each partition and table. After a topic is deleted, these logs are the only way to
 * tell that topic's rows from the rows of other writers. A key is logged in the transaction that writes its row, or that marks the row as waiting for a foreign
 * key.
 *
 * <p>A log is stored as a series of rows in the table of offsets (see {@link SinkOffsets}). These rows have the numbers -2, -3 and so on in the partition
 * column. The first row holds the log's {@link Origin}. Each further row holds changes: hashes of keys that were written or deleted, as {@link KeySet} defines
 * them. A row's offset column holds the number of changes up to and including that row.
 *
 * <p>A transaction first moves a partition's stored offset, and then adds to the partition's logs. The database's lock on the offset's row thus keeps two tasks
 * from adding to one log at once.
 */
public final class KeyLogs {

    /** @param topicId empty if unknown */
    public record Origin(String topic, long partition, String topicId, List<String> table, List<String> key) {
        private String id() {
            return UUID.nameUUIDFromBytes(RecordJson.write(this).getBytes(StandardCharsets.UTF_8))
                    .toString();
        }

        public TopicPartition topicPartition() {
            return new TopicPartition(topic, (int) partition);
        }
    }

    public record Log(String owner, String id, Origin origin) {
        /**
         * Returns whether the log is sealed, that is, closed for good. An open log has an id that is derived from its origin. Sealing replaces that id with a
         * random one, so that tasks no longer find the log when they append changes.
         */
        public boolean isSealed() {
            return !id.equals(origin.id());
        }
    }

    /** The last row of a log. */
    public record End(int number, long changes) {}

    private record Tail(Log log, End end) {}

    private static final int FIRST = -2;

    /**
     * Marks a log that has too many keys. This value stands in the log's last row, in place of the number of changes. An overflowed log takes no more changes,
     * and keeps just a sample of its keys. The sample is enough to check whether a recreated topic has mostly the same keys as the log's topic had.
     */
    private static final long OVERFLOWED = -1;

    /**
     * A log with more changes than this limit is compacted: rewritten with one entry for each key that still exists. The limit bounds the memory that a
     * compaction needs. If the remaining keys still exceed half the limit, the log is marked as {@link #OVERFLOWED}.
     */
    private static final long CHANGES_MAX = Math.min(RowHashes.BATCH_MAX, 2_000_000);

    /** The most changes in one row of a log. The limit makes their Base64 text fit into a column of MySQL's type TEXT. */
    static final int CHANGES_PER_ROW = 4_096;

    /**
     * A log is compacted when it has more than 200 rows plus one row for every 200 changes. For example, a log with 100,000 changes may have 700 rows. The
     * limit grows with the changes because a log with many changes costs more to rewrite.
     */
    private static final int ROWS_PER_COMPACTION = 200;

    private final Database database;
    private final Dialect dialect;
    private final TableName table;
    private final List<String> columns;
    private final String connector;
    private final String owner;
    private final String inputOwner;
    private final String insert;
    /**
     * Caches the last committed row of each log that this task adds to. Without the cache, every transaction would have to query the end of each of its logs.
     */
    private final Map<Origin, Tail> tails = new HashMap<>();

    private final Map<Origin, Tail> uncommitted = new HashMap<>();

    KeyLogs(Database database, TableNotes.Store store, String connector) {
        this.database = database;
        this.dialect = database.dialect();
        this.table = store.table();
        this.columns = store.columns();
        this.connector = connector;
        this.owner = "keys of " + connector;
        this.inputOwner = "input of " + connector;
        this.insert = dialect.insert(table, columns);
    }

    /**
     * Appends changes to their logs, as a rule in one round trip. Call it in the transaction that has moved the stored offsets of their partitions. This method
     * uses plain JDBC, since Jdbi's overhead would exceed the time for writing the rows of a small transaction.
     */
    void append(Handle handle, Map<Origin, long[]> changes) throws SQLException {
        uncommitted.clear();
        if (changes.isEmpty()) {
            return;
        }
        try (PreparedStatement batch = handle.getConnection().prepareStatement(insert)) {
            for (Map.Entry<Origin, long[]> some : changes.entrySet()) {
                // The tail leaves the cache here, and only onCommit puts it back. So if this transaction fails, the
                // next one reads the log's end from the table.
                Tail known = tails.remove(some.getKey());
                Tail tail = known != null ? known : open(handle, batch, some.getKey());
                if (tail.end().changes() != OVERFLOWED) {
                    tail = write(batch, tail, some.getValue());
                }
                uncommitted.put(some.getKey(), isTooLong(tail.end()) ? compact(handle, batch, tail.log()) : tail);
            }
            batch.executeBatch();
        }
    }

    /** Notes that the transaction of the last {@link #append} is committed. */
    void onCommit() {
        tails.putAll(uncommitted);
    }

    /** Notes that another task may have changed the logs, or that the database may have lost commits. */
    void invalidate() {
        tails.clear();
    }

    private Tail open(Handle handle, PreparedStatement batch, Origin origin) throws SQLException {
        var log = new Log(owner, origin.id(), origin);
        Optional<End> end = end(handle, log);
        return end.isPresent() ? new Tail(log, end.get()) : begin(batch, log);
    }

    private static boolean isTooLong(End end) {
        return end.changes() > CHANGES_MAX
                || FIRST - end.number() > ROWS_PER_COMPACTION + end.changes() / ROWS_PER_COMPACTION;
    }

    private Tail compact(Handle handle, PreparedStatement batch, Log log) throws SQLException {
        batch.executeBatch();
        long[] keys = keys(handle, log).toArray();
        delete(handle, log);
        Tail start = begin(batch, log);
        return keys.length > CHANGES_MAX / 2
                ? add(batch, log, new End(FIRST - 1, OVERFLOWED), encode(keys, 0))
                : write(batch, start, keys);
    }

    private static Tail begin(PreparedStatement batch, Log log) throws SQLException {
        return add(batch, log, new End(FIRST, 0), RecordJson.write(log.origin()));
    }

    private static Tail write(PreparedStatement batch, Tail after, long[] changes) throws SQLException {
        Tail tail = after;
        for (int from = 0; from < changes.length; from += CHANGES_PER_ROW) {
            int count = Math.min(CHANGES_PER_ROW, changes.length - from);
            var row = new End(tail.end().number() - 1, tail.end().changes() + count);
            tail = add(batch, tail.log(), row, encode(changes, from));
            if (count == CHANGES_PER_ROW) {
                batch.executeBatch(); // The driver would otherwise hold all rows of a long log.
            }
        }
        return tail;
    }

    private static Tail add(PreparedStatement batch, Log log, End row, String text) throws SQLException {
        batch.setString(1, log.owner());
        batch.setString(2, log.id());
        batch.setInt(3, row.number());
        batch.setLong(4, row.changes());
        batch.setString(5, text);
        batch.addBatch();
        return new Tail(log, row);
    }

    private Query rows(Handle handle, Log log, List<String> wanted, String order) {
        String sql =
                dialect.select(table, wanted, columns.subList(0, 2)) + " ORDER BY " + dialect.quote(columns.get(2));
        return handle.select(sql + order, log.owner(), log.id());
    }

    public Optional<End> end(Handle handle, Log log) {
        return rows(handle, log, columns.subList(2, 4), " LIMIT 1")
                .map((row, context) -> new End(row.getInt(1), row.getLong(2)))
                .findOne();
    }

    public boolean hasOverflowed(Handle handle, Log log) {
        return end(handle, log).filter(end -> end.changes() == OVERFLOWED).isPresent();
    }

    /** Returns the hashes of the keys that were written and not deleted since. For a log that has overflowed, the result is only a sample. */
    public LongStream keys(Handle handle, Log log) {
        long[] changes = rows(handle, log, columns.subList(4, 5), " DESC")
                .mapTo(String.class)
                .withStream(
                        texts -> texts.skip(1).flatMapToLong(KeyLogs::decode).toArray());
        return new KeySet(changes).stream();
    }

    /** Encodes the changes from index {@code from} on as Base64 text, but only as many as fit into one row of a log. */
    static String encode(long[] changes, int from) {
        int count = Math.min(CHANGES_PER_ROW, changes.length - from);
        ByteBuffer bytes = ByteBuffer.allocate(count * Long.BYTES);
        bytes.asLongBuffer().put(changes, from, count);
        return Base64.getEncoder().encodeToString(bytes.array());
    }

    static LongStream decode(String text) {
        var changes = ByteBuffer.wrap(Base64.getDecoder().decode(text)).asLongBuffer();
        return IntStream.range(0, changes.limit()).mapToLong(changes::get);
    }

    /** Returns the logs of all connectors. */
    public List<Log> all(Handle handle) {
        return handle.select(dialect.select(table, columns, columns.subList(2, 3)), FIRST)
                .map((row, context) -> new Log(row.getString(1), row.getString(2), parse(row.getString(5))))
                .list();
    }

    private Origin parse(String text) {
        try {
            return RecordJson.read(text, Origin.class);
        } catch (ValueException e) {
            throw new ConnectException(
                    "table " + table + " has a damaged row: delete those with a partition below -1", e);
        }
    }

    public List<Log> own(Predicate<Log> wanted) {
        return database.call(this::all).stream()
                .filter(log -> log.owner().equals(owner) && wanted.test(log))
                .toList();
    }

    /**
     * Seals this connector's logs whose origin matches {@code isGone}, so that they take no more changes. Call it when a topic was recreated, or a partition is
     * written again from its beginning. The sink may later delete the target rows whose keys are in a sealed log. It keeps a row if a topic that exists now has
     * written the row's key again.
     */
    void seal(Predicate<Origin> isGone) {
        invalidate();
        String rename = dialect.update(table, columns.subList(0, 2), columns.subList(1, 2));
        for (Log log : own(each -> !each.isSealed() && isGone.test(each.origin()))) {
            database.transaction(
                    handle -> handle.execute(rename, UUID.randomUUID().toString(), owner, log.id()));
        }
    }

    public void forget(Predicate<Log> wanted) {
        own(wanted).forEach(log -> database.transaction(handle -> delete(handle, log)));
    }

    private void delete(Handle handle, Log log) {
        handle.execute(dialect.delete(table, columns.subList(0, 2)), log.owner(), log.id());
    }

    /** Returns the checksums that {@link #noteInput} has stored, by topic id. */
    public Map<String, Long> inputs() {
        return database.call(handle -> handle.select(dialect.select(table, columns, columns.subList(0, 1)), inputOwner)
                .map((row, context) -> Map.entry(row.getString(2), row.getLong(4)))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
    }

    /**
     * Stores {@code checksum} for each of these topic ids that has a key log. The checksum covers the settings that select the topics' rows. This method also
     * deletes the stored checksum of any topic that no longer has a key log.
     */
    public void noteInput(Set<String> topicIds, long checksum) {
        Map<String, Long> stored = inputs();
        Map<String, Long> wanted = new HashMap<>(stored);
        topicIds.forEach(id -> wanted.put(id, checksum));
        wanted.keySet()
                .retainAll(own(log -> true).stream()
                        .map(log -> log.origin().topicId())
                        .collect(Collectors.toSet()));
        if (!wanted.equals(stored)) {
            database.transaction(handle -> {
                handle.execute(dialect.delete(table, columns.subList(0, 1)), inputOwner);
                wanted.forEach((id, sum) -> handle.execute(insert, inputOwner, id, FIRST - 1, sum, ""));
            });
        }
    }

    /** Keeps the connector's tasks from moving their stored offsets until the transaction of {@code handle} ends, by an UPDATE that changes no value. */
    public void lock(Handle handle) {
        handle.execute(dialect.update(table, columns.subList(0, 1), columns.subList(0, 1)), connector, connector);
    }
}
