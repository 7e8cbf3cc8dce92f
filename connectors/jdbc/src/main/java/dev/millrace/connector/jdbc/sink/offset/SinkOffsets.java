package dev.millrace.connector.jdbc.sink.offset;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.database.RecordDigest;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.dialect.FailureKind;
import dev.millrace.connector.jdbc.sink.config.JdbcSinkConfig;
import dev.millrace.connector.jdbc.sink.table.TableNotes;
import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.contract.problem.Code;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.JdbiException;
import org.jdbi.v3.core.statement.PreparedBatch;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the {@link StoredOffset} of each partition in a table of the target database, the table of offsets. An offset is updated in the transaction that
 * writes the rows, and only if it still has the value that the task last saw. That fences a zombie task: once its successor has moved the offset, the zombie's
 * transactions fail.
 *
 * <p>The stored offset may move past a record that is not written yet because it waits for a foreign key. Each such record gets its own row in the table of
 * offsets, with {@code TOPIC/OFFSET} in the topic column, for example {@code orders/42}. The transaction that finally writes the record deletes that row, so
 * the record can't be written a second time.
 */
public final class SinkOffsets {

    /** Another task has moved a stored offset or written a waiting record, so this task's offsets and batch are outdated. */
    public static final class MovedException extends RuntimeException {
        private MovedException(TopicPartition partition) {
            super(partition + " is written by another task too", null, false, false);
        }
    }

    /**
     * The state of a partition in the database.
     *
     * @param offset null if no offset is stored for the partition
     * @param waiting the offsets of the records that lie before the stored offset but still wait for a foreign key
     * @param otherTable the table to which the records before the stored offset were written, if the settings now name a different table; else null
     */
    record Stored(
            @Nullable StoredOffset offset,
            Set<Long> waiting,
            @Nullable String otherTable) {

        static final Stored NOTHING = new Stored(null, Set.of(), null);
    }

    private static final Logger LOG = LoggerFactory.getLogger(SinkOffsets.class);

    /** Separates topic and offset in the row of a waiting record. No topic's name can have this character. */
    private static final char WAITS_AT = '/';

    private static final int OFFSETS_PER_STATEMENT = 500;

    private static final List<Column> REQUIRED = List.of(
            new Column("CONNECTOR", Schema.STRING_SCHEMA, true),
            new Column("TOPIC", Schema.STRING_SCHEMA, true),
            new Column("KAFKA_PARTITION", Schema.INT32_SCHEMA, true),
            new Column("NEXT_OFFSET", Schema.INT64_SCHEMA, false),
            new Column("LAST_TIMESTAMP", Schema.OPTIONAL_INT64_SCHEMA, false));

    /** Columns that an older table of offsets may lack. Without them, the sink can't tell which table or topic id an offset was stored for. */
    private static final List<Column> OPTIONAL = Stream.of("TARGET_TABLE", "TOPIC_ID", "KEYLESS_DIGEST")
            .map(name -> new Column(name, Schema.OPTIONAL_STRING_SCHEMA, false))
            .toList();

    private static final List<Column> COLUMNS =
            Stream.concat(REQUIRED.stream(), OPTIONAL.stream()).toList();

    private final Database database;
    private final Dialect dialect;
    private final JdbcSinkConfig config;
    private final String connector;

    /** The name of the table of offsets. {@link #findTable} sets it, and the column names below, to the database's spelling. */
    private TableName table;

    private List<String> columns = COLUMNS.stream().map(Column::name).toList();

    private final KeptStatement offsetUpdate = new KeptStatement(this::updateOfOffset);

    public SinkOffsets(Database database, JdbcSinkConfig config) {
        this.database = database;
        this.dialect = config.dialect();
        this.config = config;
        this.table = config.offsetsTable();
        this.connector = config.connector();
    }

    /**
     * Creates the table of offsets if it is missing, and returns whether it was missing. The table is looked up first, because even CREATE TABLE IF NOT EXISTS
     * needs the right to create tables. A user without that right can thus work with a table that an administrator has created.
     */
    public boolean createTable() {
        boolean missing = !findTable();
        if (missing) {
            database.define(definition(database, config.offsetsTable(), COLUMNS), this::findTable);
        }
        if (missing && !findTable()) {
            throw Code.INVALID_SETTING.error(
                    "table {} was created and can't be found; see {exactly.once.table}", table);
        }
        if (columns.size() < COLUMNS.size() && config.tableRules().evolves()) {
            addColumns();
        }
        return missing;
    }

    /** Looks the table of offsets up without changing it, and returns whether it exists. */
    public boolean findTable() {
        Catalog.Table found = database.catalog().find(config.offsetsTable());
        if (found != null) {
            table = found.name();
            columns = names(found);
            offsetUpdate.invalidate();
        }
        return found != null;
    }

    private void addColumns() {
        COLUMNS.subList(columns.size(), COLUMNS.size()).forEach(column -> addIfAllowed(database, table, column));
        findTable();
    }

    /** Adds a column that a sink can do without to one of its own tables. A failure, such as a missing right or a locked table, is only logged. */
    public static void addIfAllowed(Database database, TableName table, Column column) {
        try {
            database.define(database.dialect().engine().addColumn(table, folded(database, column), ZoneOffset.UTC));
        } catch (JdbiException e) {
            LOG.info("column not added: table={} column={} error={}", table, column.name(), database.explain(e));
        } catch (ValueException e) {
            throw new IllegalStateException("these columns have no defaults", e);
        }
    }

    private static List<String> names(Catalog.Table found) {
        List<String> names = new ArrayList<>();
        for (Column column : COLUMNS) {
            String name = Catalog.match(column.name(), found.columns().keySet());
            if (name != null) {
                names.add(name);
            } else if (OPTIONAL.contains(column)) {
                break;
            } else {
                throw Code.INVALID_SETTING.error(
                        "table {} has no column {}, which it needs for offsets; name another table with {exactly.once.table}",
                        found.name(),
                        column.name());
            }
        }
        return names;
    }

    /** Returns the statement that creates one of the sink's own tables. */
    public static String definition(Database database, TableName name, List<Column> unfolded) {
        try {
            List<Column> columns =
                    unfolded.stream().map(column -> folded(database, column)).toList();
            return database.dialect()
                    .engine()
                    .createTable(
                            new TableName(name.parts().stream()
                                    .map(database.catalog()::folded)
                                    .toList()),
                            columns,
                            columns.stream().filter(Column::key).toList(),
                            ZoneOffset.UTC);
        } catch (ValueException e) {
            throw new IllegalStateException("these columns have no defaults", e);
        }
    }

    private static Column folded(Database database, Column column) {
        return new Column(database.catalog().folded(column.name()), column.type(), column.key());
    }

    /** Returns the connectors that are known to read from the same Kafka cluster as this connector: those that have stored one of the same topic ids. */
    public Set<String> peers() {
        int idAt = REQUIRED.size() + 1;
        if (columns.size() <= idAt) {
            return Set.of();
        }
        String query = "SELECT DISTINCT %2$s FROM %1$s WHERE %3$s IN (SELECT %3$s FROM %1$s WHERE %2$s = ?)"
                .formatted(dialect.quote(table), dialect.quote(columns.get(0)), dialect.quote(columns.get(idAt)));
        return database.call(
                handle -> handle.select(query, connector).mapTo(String.class).set());
    }

    private List<String> key() {
        return columns.subList(0, 3);
    }

    /** Returns the table of offsets as the place for {@link TableNotes}; null if the table has no {@link #OPTIONAL} column to hold the notes' text. */
    public TableNotes.@Nullable Store notesStore() {
        return columns.size() > REQUIRED.size()
                ? new TableNotes.Store(
                        table,
                        Stream.concat(columns.stream().limit(4), Stream.of(columns.get(REQUIRED.size())))
                                .toList())
                : null;
    }

    /**
     * Returns the logs of written keys, with which the sink finds and deletes the rows that earlier topics have left. Returns null if the sink is not
     * configured to delete those rows, or if the table of offsets lacks a column for the logs.
     */
    public @Nullable KeyLogs keyLogs() {
        TableNotes.Store store = notesStore();
        return store != null && config.deletesFormerRows() ? new KeyLogs(database, store, connector) : null;
    }

    public @Nullable RowsToReplace rowsToReplace() {
        TableNotes.Store store = notesStore();
        return store == null ? null : new RowsToReplace(database, store, connector);
    }

    private String target(String topic) {
        return config.rowRules().tables().spelling(topic);
    }

    /** Returns the values of a stored offset's row, without the columns of the primary key. */
    private List<@Nullable Object> values(TopicPartition partition, StoredOffset offset) {
        RecordDigest keyless = offset.keyless();
        List<@Nullable Object> all = Arrays.<@Nullable Object>asList(
                offset.next(),
                offset.timestamp(),
                target(partition.topic()),
                offset.topicId(),
                keyless == null ? null : keyless.text());
        return new ArrayList<>(all.subList(0, columns.size() - key().size()));
    }

    /**
     * Reads the column at {@code index} of {@link #OPTIONAL} from a result row; null if the table lacks that column. The query must have selected all columns
     * except {@code CONNECTOR}.
     */
    private @Nullable String optional(ResultSet row, int index) throws SQLException {
        return REQUIRED.size() + index < columns.size() ? row.getString(REQUIRED.size() + index) : null;
    }

    /** Returns the state of each partition for which the connector has a stored offset. */
    public Map<TopicPartition, Stored> read() {
        return database.call(this::read);
    }

    public Map<TopicPartition, Stored> read(Handle handle) {
        String query = dialect.select(table, columns.subList(1, columns.size()), columns.subList(0, 1));
        Map<TopicPartition, Set<Long>> waiting = new HashMap<>();
        return handle.select(query, connector).reduceResultSet(new HashMap<>(), (stored, row, context) -> {
            String name = row.getString(1);
            int end = name.indexOf(WAITS_AT);
            var partition = new TopicPartition(end < 0 ? name : name.substring(0, end), row.getInt(2));
            Set<Long> offsets = waiting.computeIfAbsent(partition, absent -> new HashSet<>());
            if (end >= 0) {
                offsets.add(row.getLong(3));
                return stored;
            }
            Long timestamp = row.getObject(4) == null ? null : row.getLong(4);
            var offset =
                    new StoredOffset(row.getLong(3), timestamp, optional(row, 1), RecordDigest.parse(optional(row, 2)));
            String written = optional(row, 0);
            stored.put(partition, new Stored(offset, offsets, target(name).equals(written) ? null : written));
            return stored;
        });
    }

    /** Returns the stored offset of each partition. The map is empty while any record waits, since the records before an offset are then not all written. */
    public Map<TopicPartition, Long> written() {
        Map<TopicPartition, Stored> all = read();
        Map<TopicPartition, Long> offsets = new HashMap<>();
        all.forEach((partition, stored) ->
                offsets.put(partition, Objects.requireNonNull(stored.offset()).next()));
        return all.values().stream().allMatch(stored -> stored.waiting().isEmpty()) ? offsets : Map.of();
    }

    /** Returns each topic's progress: the sum of its stored offsets, minus the number of its records that still wait for a foreign key. */
    public Map<String, Long> progressByTopic() {
        Map<String, Long> progress = new HashMap<>();
        read().forEach((partition, stored) -> {
            long next = Objects.requireNonNull(stored.offset()).next();
            progress.merge(partition.topic(), next - stored.waiting().size(), Long::sum);
        });
        return progress;
    }

    /** Inserts a row for each waiting record. Call it in the transaction that moves the stored offsets past these records. */
    void beginWait(Handle handle, List<SinkRecord> records) throws SQLException {
        if (records.isEmpty()) {
            return;
        }
        try (PreparedStatement batch =
                handle.getConnection().prepareStatement(dialect.insert(table, columns.subList(0, 4)))) {
            for (SinkRecord record : records) {
                batch.setString(1, connector);
                batch.setString(2, record.originalTopic() + WAITS_AT + record.originalKafkaOffset());
                batch.setInt(3, record.originalKafkaPartition());
                batch.setLong(4, record.originalKafkaOffset());
                batch.addBatch();
            }
            batch.executeBatch();
        }
    }

    /**
     * Deletes the rows that mark these records as waiting. Call it in the transaction that writes the records.
     *
     * @throws MovedException if one of the rows is missing, as when another task has written its record
     */
    void endWait(Handle handle, TopicPartition partition, List<Long> offsets) {
        if (deleteWaiting(handle, partition, offsets) != offsets.size()) {
            throw new MovedException(partition);
        }
    }

    void forgetWaiting(TopicPartition partition, List<Long> offsets) {
        database.transaction(handle -> deleteWaiting(handle, partition, offsets));
    }

    private int deleteWaiting(Handle handle, TopicPartition partition, List<Long> offsets) {
        return dialect.countsRowsOfBatches()
                ? deleteEach(handle, partition, offsets)
                : deleteByLists(handle, partition, offsets);
    }

    /**
     * Deletes the rows of waiting records with a batch of one DELETE for each row. A single DELETE with {@code IN (...)} would be slow in PostgreSQL, which
     * would compare each of the connector's rows with each key in the list.
     */
    private int deleteEach(Handle handle, TopicPartition partition, List<Long> offsets) {
        try (PreparedBatch batch = handle.prepareBatch(dialect.delete(table, key()))) {
            offsets.forEach(
                    offset -> batch.add(connector, partition.topic() + WAITS_AT + offset, partition.partition()));
            return IntStream.of(batch.execute()).sum();
        }
    }

    private int deleteByLists(Handle handle, TopicPartition partition, List<Long> offsets) {
        List<String> key = List.of(columns.get(0), columns.get(2), columns.get(1));
        int deleted = 0;
        for (int from = 0; from < offsets.size(); from += OFFSETS_PER_STATEMENT) {
            List<Long> some = offsets.subList(from, Math.min(offsets.size(), from + OFFSETS_PER_STATEMENT));
            List<Object> values = new ArrayList<>(List.of(connector, partition.partition()));
            some.forEach(offset -> values.add(partition.topic() + WAITS_AT + offset));
            deleted += handle.execute(dialect.deleteAny(table, key, some.size()), values.toArray());
        }
        return deleted;
    }

    /**
     * Updates stored offsets within the transaction that writes the rows. All updates take one round trip if the driver reports the update counts of a batch.
     * This method uses plain JDBC, since Jdbi's overhead would equal the time for writing the rows of a small transaction.
     *
     * @param from returns the offset that the task last saw stored for a partition; null if there was none
     * @throws MovedException when the table has another offset than the one that the task last saw
     */
    void move(
            Handle handle, Function<TopicPartition, @Nullable StoredOffset> from, Map<TopicPartition, StoredOffset> to)
            throws SQLException {
        List<TopicPartition> batched = new ArrayList<>();
        offsetUpdate.use(handle.getConnection(), update -> {
            for (Map.Entry<TopicPartition, StoredOffset> offset : to.entrySet()) {
                TopicPartition partition = offset.getKey();
                StoredOffset known = from.apply(partition);
                if (known == null) {
                    insert(handle, partition, offset.getValue());
                    continue;
                }
                List<@Nullable Object> values = values(partition, offset.getValue());
                values.addAll(List.of(connector, partition.topic(), partition.partition(), known.next()));
                for (int i = 0; i < values.size(); i++) {
                    update.setObject(i + 1, values.get(i));
                }
                if (to.size() > 1 && dialect.countsRowsOfBatches()) {
                    update.addBatch();
                    batched.add(partition);
                } else if (update.executeUpdate() != 1) {
                    throw new MovedException(partition);
                }
            }
            int[] counts = batched.isEmpty() ? new int[0] : update.executeBatch();
            for (int i = 0; i < counts.length; i++) {
                if (counts[i] != 1) {
                    throw new MovedException(batched.get(i));
                }
            }
        });
    }

    private String updateOfOffset() {
        return dialect.update(table, columns.subList(0, 4), columns.subList(3, columns.size()));
    }

    /**
     * Moves a stored offset in a separate transaction. If another task has moved the offset first, this method changes nothing and does not fail. This task's
     * next write to the partition then notices the other task's move.
     */
    void replace(TopicPartition partition, StoredOffset from, StoredOffset to) {
        try {
            database.transaction(handle -> move(handle, any -> from, Map.of(partition, to)));
        } catch (MovedException e) {
            LOG.debug("offset not replaced: error={}", e.getMessage());
        }
    }

    /** Ends the sessions that have been idle too long in a transaction on the table of offsets, as after a worker was lost. Returns whether there was one. */
    public boolean endIdleTransactions() {
        String query = dialect.endIdleTransactions();
        if (query == null || config.idleTimeoutMs() == 0) {
            return false;
        }

        return !database.call(handle -> handle.createQuery(query)
                        .bind(0, table.schema())
                        .bind(1, table.table())
                        .bind(2, config.idleTimeoutMs())
                        .mapTo(Boolean.class)
                        .list())
                .isEmpty();
    }

    /** Returns whether an offset is stored for a topic. An offset that was stored for an earlier topic of the same name does not count. */
    public boolean hasOffset(String topic, @Nullable String topicId) {
        return read().entrySet().stream()
                .anyMatch(stored -> stored.getKey().topic().equals(topic)
                        && !Objects.requireNonNull(stored.getValue().offset()).isOfOtherTopicThan(topicId));
    }

    /** Resets the stored offsets of a topic, so that all its partitions are written again from their beginning. */
    public void rewind(Handle handle, String topic) {
        read(handle).forEach((partition, stored) -> {
            if (partition.topic().equals(topic)) {
                alter(handle, partition, stored, config.startsAtBeginning() ? null : Long.valueOf(0));
            }
        });
    }

    /** Resets the stored offsets of these partitions to 0 where they belong to an earlier topic of the same name. */
    public void rewindNewTopics(Collection<TopicPartition> partitions, Map<String, String> topicIds) {
        read().forEach((partition, stored) -> {
            if (partitions.contains(partition)
                    && Objects.requireNonNull(stored.offset()).isOfOtherTopicThan(topicIds.get(partition.topic()))) {
                replace(partition, stored.offset(), StoredOffset.at(0));
            }
        });
    }

    /** Overwrites the stored offsets of these partitions, whatever their present values are. A null value deletes the partition's stored offset. */
    public void alter(Map<TopicPartition, @Nullable Long> offsets) {
        database.transaction(handle -> {
            Map<TopicPartition, Stored> stored = read(handle);
            offsets.forEach((partition, offset) ->
                    alter(handle, partition, stored.getOrDefault(partition, Stored.NOTHING), offset));
        });
    }

    private void alter(Handle handle, TopicPartition partition, Stored stored, @Nullable Long offset) {
        handle.execute(dialect.delete(table, key()), connector, partition.topic(), partition.partition());
        deleteWaiting(handle, partition, List.copyOf(stored.waiting()));
        if (offset != null) {
            insert(handle, partition, StoredOffset.at(offset));
        }
    }

    private void insert(Handle handle, TopicPartition partition, StoredOffset to) {
        List<@Nullable Object> values = values(partition, to);
        values.addAll(0, List.of(connector, partition.topic(), partition.partition()));
        try {
            handle.execute(dialect.insert(table, columns), values.toArray());
        } catch (JdbiException e) {
            if (database.kindOf(e) == FailureKind.DUPLICATE_KEY) {
                throw new MovedException(partition);
            }
            throw e;
        }
    }
}
