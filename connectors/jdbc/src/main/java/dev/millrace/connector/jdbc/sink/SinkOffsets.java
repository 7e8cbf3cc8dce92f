package dev.millrace.connector.jdbc.sink;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.Dialect;
import dev.millrace.connector.jdbc.sql.TableName;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.errors.ConnectException;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;

/**
 * Stores the {@link Mark} of each partition in a table beside the rows. A mark moves in the transaction that writes the
 * rows, and only from its last known value: a replaced task that has not noticed it can write no more.
 */
final class SinkOffsets {

    /** Another task has moved the offset, so the known offset and the batch are stale. */
    static final class MovedException extends RuntimeException {
        private MovedException(TopicPartition partition) {
            super(partition + " is written by another task too", null, false, false);
        }
    }

    private static final List<Column> COLUMNS = List.of(
            new Column("CONNECTOR", Schema.STRING_SCHEMA, true),
            new Column("TOPIC", Schema.STRING_SCHEMA, true),
            new Column("KAFKA_PARTITION", Schema.INT32_SCHEMA, true),
            new Column("NEXT_OFFSET", Schema.INT64_SCHEMA, false),
            new Column("LAST_TIMESTAMP", Schema.OPTIONAL_INT64_SCHEMA, false));

    private final Database database;
    private final Dialect dialect;
    private final JdbcSinkConfig config;
    private final String connector;

    /** The table's name and those of {@link #COLUMNS}, as they are in the database. */
    private TableName table;

    private List<String> columns = COLUMNS.stream().map(Column::name).toList();

    SinkOffsets(Database database, JdbcSinkConfig config) {
        this.database = database;
        this.dialect = config.dialect();
        this.config = config;
        this.table = config.offsetsTable();
        this.connector = config.connector();
    }

    /**
     * Creates the table if it is missing. A user without the right to create tables can use one that an administrator has
     * created; even IF NOT EXISTS needs that right.
     */
    void createTable() {
        Catalog.Table found = find();
        if (found == null) {
            try {
                database.define(database.call(handle -> definition(handle.getConnection())));
            } catch (JdbiException e) {
                // Another task may have created it meanwhile.
                if (find() == null) {
                    throw e;
                }
            }
            found = find();
        }
        if (found == null) {
            throw new ConnectException(
                    "table " + table + " was created and can't be found; see " + Settings.OFFSETS_TABLE);
        }
        table = found.name();
        columns = names(found);
    }

    private Catalog.@Nullable Table find() {
        return database.<Optional<Catalog.Table>>call(handle ->
                        Optional.ofNullable(Catalog.find(handle.getConnection(), dialect, config.offsetsTable())))
                .orElse(null);
    }

    private static List<String> names(Catalog.Table found) {
        List<String> names = new ArrayList<>();
        for (Column column : COLUMNS) {
            String name = Catalog.match(column.name(), found.columns().keySet());
            if (name == null) {
                throw new ConnectException("table " + found.name() + " has no column " + column.name()
                        + ", which it needs for offsets; name another table with " + Settings.OFFSETS_TABLE);
            }
            names.add(name);
        }
        return names;
    }

    private String definition(Connection connection) throws SQLException {
        return dialect.createTable(
                folded(connection, config.offsetsTable()), folded(connection, COLUMNS), config.zone());
    }

    private static TableName folded(Connection connection, TableName name) throws SQLException {
        List<String> parts = new ArrayList<>();
        for (String part : name.parts()) {
            parts.add(Catalog.folded(connection, part));
        }
        return new TableName(parts);
    }

    private static List<Column> folded(Connection connection, List<Column> columns) throws SQLException {
        List<Column> folded = new ArrayList<>();
        for (Column column : columns) {
            folded.add(new Column(Catalog.folded(connection, column.name()), column.type(), column.key()));
        }
        return folded;
    }

    private List<String> key() {
        return columns.subList(0, 3);
    }

    private String next() {
        return columns.get(3);
    }

    private String timestamp() {
        return columns.get(4);
    }

    /** Returns null when nothing of the partition has been written. */
    @Nullable
    Mark mark(TopicPartition partition) {
        Optional<Mark> mark =
                database.call(handle -> handle.createQuery(dialect.select(table, List.of(next(), timestamp()), key()))
                        .bind(0, connector)
                        .bind(1, partition.topic())
                        .bind(2, partition.partition())
                        .map((row, context) -> {
                            long next = row.getLong(1);
                            long timestamp = row.getLong(2);
                            return new Mark(next, row.wasNull() ? null : timestamp);
                        })
                        .findOne());
        return mark.orElse(null);
    }

    /**
     * Moves a mark in the transaction of the rows.
     *
     * @param from the last known mark; null for none
     * @throws MovedException when the table has another one
     */
    void move(Handle handle, TopicPartition partition, @Nullable Mark from, Mark to) {
        if (from == null) {
            insert(handle, partition, to);
            return;
        }
        int moved = handle.execute(
                dialect.update(table, columns.subList(0, 4), columns.subList(3, 5)),
                to.next(),
                to.timestamp(),
                connector,
                partition.topic(),
                partition.partition(),
                from.next());
        if (moved != 1) {
            throw new MovedException(partition);
        }
    }

    /** Rolls back the transactions of lost workers, which lock their marks. Returns whether there was one. */
    boolean endIdleTransactions() {
        String query = dialect.endIdleTransactions();
        if (query == null || config.idleTimeoutMs() == 0) {
            return false;
        }
        List<String> parts = table.parts();
        return !database.call(handle -> handle.createQuery(query)
                        .bind(0, parts.size() > 1 ? parts.get(parts.size() - 2) : null)
                        .bind(1, table.table())
                        .bind(2, config.idleTimeoutMs())
                        .mapTo(Boolean.class)
                        .list())
                .isEmpty();
    }

    /** Sets offsets on request; null removes the partition's. */
    void alter(Map<TopicPartition, @Nullable Long> offsets) {
        database.transaction(handle -> offsets.forEach((partition, offset) -> {
            handle.execute(dialect.delete(table, key()), connector, partition.topic(), partition.partition());
            if (offset != null) {
                insert(handle, partition, new Mark(offset, null));
            }
        }));
    }

    private void insert(Handle handle, TopicPartition partition, Mark to) {
        try {
            handle.execute(
                    dialect.insert(table, columns),
                    connector,
                    partition.topic(),
                    partition.partition(),
                    to.next(),
                    to.timestamp());
        } catch (JdbiException e) {
            var cause = Database.cause(e);
            if (cause != null && dialect.isDuplicateKey(cause)) {
                throw new MovedException(partition);
            }
            throw e;
        }
    }
}
