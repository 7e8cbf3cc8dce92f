package dev.millrace.connector.jdbc.sink;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.sql.Change;
import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.Dialect;
import dev.millrace.connector.jdbc.sql.DriverValues;
import dev.millrace.connector.jdbc.sql.RowException;
import dev.millrace.connector.jdbc.sql.RowMaker;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.ErrantRecordReporter;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes batches, each in one transaction with its offsets. A batch with a refused row is halved until the row is found;
 * the records before and after it are written in order.
 */
final class SinkWriter {

    /** A record and its row. A record without a row has failed, and only moves the offset. */
    private record Item(SinkRecord record, @Nullable Row row) {}

    /**
     * A row to write.
     *
     * @param values for the driver, one for each column of the target
     */
    private record Row(
            Change change, Tables.Target target, @Nullable Object[] values) {}

    /** The tables have changed since the rows were made. */
    private static final class TablesChangedException extends RuntimeException {
        private TablesChangedException() {
            super("a table was changed by others", null, false, false);
        }
    }

    private static final Logger LOG = LoggerFactory.getLogger(SinkWriter.class);
    private static final int MOVED_MAX = 3;
    private static final int CONFLICTS_MAX = 5;

    private final Database database;
    private final JdbcSinkConfig config;
    private final Dialect dialect;
    private final Tables tables;
    private final RowMaker rows;
    private final DriverValues driverValues;
    private final @Nullable SinkOffsets offsets;
    private final Progress progress;
    private final @Nullable ErrantRecordReporter reporter;

    /** Failed records of unfinished batches. Workers deliver the same objects again. */
    private final Set<SinkRecord> setAside = Collections.newSetFromMap(new IdentityHashMap<>());

    private boolean tablesChecked;
    private int written;

    /**
     * Creates the writer.
     *
     * @param offsets null when the worker stores them
     * @param reporter null when a failed record has to fail the task
     */
    SinkWriter(
            Database database,
            JdbcSinkConfig config,
            @Nullable SinkOffsets offsets,
            Progress progress,
            @Nullable ErrantRecordReporter reporter) {
        this.database = database;
        this.config = config;
        this.dialect = config.dialect();
        this.tables = new Tables(database, config);
        this.rows = new RowMaker(config.rules(), tables::columns);
        this.driverValues = new DriverValues(config.zone(), config.dateZone(), dialect);
        this.offsets = offsets;
        this.progress = progress;
        this.reporter = reporter;
    }

    /**
     * Writes records, and returns when all are durable or reported as failed.
     *
     * @throws JdbiException when the database failed; some records may have been written
     * @throws ConnectException in one line, for a record that can't be written; those before it are written
     */
    void write(Collection<SinkRecord> records) {
        tablesChecked = false;
        int moved = 0;
        List<SinkRecord> left = List.copyOf(records);
        while (!left.isEmpty()) {
            List<SinkRecord> fresh = offsets == null ? left : progress.fresh(left);
            written = 0;
            try {
                writeInOrder(fresh);
            } catch (TablesChangedException e) {
                LOG.info("a table has changed and was read again: connector={}", config.connector());
                rows.forget();
            } catch (SinkOffsets.MovedException e) {
                if (++moved == MOVED_MAX) {
                    throw new ConnectException(
                            e.getMessage() + "; is a connector of the same name running elsewhere?", e);
                }
                Progress.after(fresh).keySet().forEach(progress::reload);
            }
            left = fresh.subList(written, fresh.size());
        }
        setAside.clear();
    }

    /** Forgets the known tables. */
    void forget() {
        tables.forget();
        rows.forget();
    }

    private void writeInOrder(List<SinkRecord> records) {
        List<Item> items = new ArrayList<>(records.size());
        for (SinkRecord record : records) {
            try {
                items.add(new Item(record, row(record)));
            } catch (RowException e) {
                checkTables();
                if (reporter == null) {
                    writeHalving(items);
                }
                setAside(record, e.reason(), e);
                items.add(new Item(record, null));
            } catch (ConnectException e) {
                checkTables();
                writeHalving(items);
                throw e;
            }
        }
        writeHalving(items);
    }

    private Row row(SinkRecord record) throws RowException {
        Change change = rows.make(record);
        Tables.Target target = tables.target(change);
        @Nullable Object[] values = new Object[change.values().length];
        for (int i = 0; i < values.length; i++) {
            try {
                values[i] = driverValues.fit(target.types().get(i), change.values()[i]);
            } catch (RowException e) {
                throw new RowException("column '" + target.columns().get(i) + "' " + e.reason());
            }
        }
        return new Row(change, target, values);
    }

    /** Checks once per batch whether a failure comes from an outdated table definition. */
    private void checkTables() {
        if (!tablesChecked) {
            tablesChecked = true;
            if (tables.haveChanged()) {
                throw new TablesChangedException();
            }
        }
    }

    private void writeHalving(List<Item> items) {
        try {
            commitDespiteConflicts(items);
        } catch (JdbiException e) {
            SQLException failure = Database.cause(e);
            if (failure == null || database.isTransient(e)) {
                throw e;
            }
            checkTables();
            if (!dialect.isOfRecord(failure)) {
                throw e;
            }
            if (items.size() == 1) {
                SinkRecord record = items.get(0).record();
                setAside(record, config.explain(failure), database.shown(e));
                commit(List.of(new Item(record, null)));
                return;
            }
            int half = items.size() / 2;
            writeHalving(items.subList(0, half));
            writeHalving(items.subList(half, items.size()));
        }
    }

    /** Runs a transaction again that the database undid for the sake of another one, before the worker's long pause. */
    private void commitDespiteConflicts(List<Item> items) {
        for (int attempt = 1; ; attempt++) {
            try {
                commit(items);
                return;
            } catch (JdbiException e) {
                SQLException failure = Database.cause(e);
                if (failure == null || !dialect.isConflict(failure) || attempt == CONFLICTS_MAX) {
                    throw e;
                }
                LOG.debug("transaction undone by a conflict, runs again: attempt={}", attempt);
            }
        }
    }

    private void commit(List<Item> items) {
        if (items.isEmpty()) {
            return;
        }
        Map<TopicPartition, Mark> after =
                Progress.after(items.stream().map(Item::record).toList());
        database.transaction(handle -> {
            if (offsets != null) {
                // First, so that a replaced task waits here and then learns of its replacement.
                for (Map.Entry<TopicPartition, Mark> move : after.entrySet()) {
                    offsets.move(handle, move.getKey(), progress.mark(move.getKey()), move.getValue());
                }
            }
            apply(handle, items);
        });
        if (offsets != null) {
            progress.moved(after);
        }
        written += items.size();
    }

    /** Sends rows with the same statement together, in their order. */
    private void apply(Handle handle, List<Item> items) throws SQLException {
        List<Row> run = new ArrayList<>();
        for (Item item : items) {
            Row row = item.row();
            if (row == null) {
                continue;
            }
            if (!run.isEmpty() && (run.size() == config.batchSize() || !isSameStatement(run.get(0), row))) {
                execute(handle, run);
                run.clear();
            }
            run.add(row);
        }
        if (!run.isEmpty()) {
            execute(handle, run);
        }
    }

    private static boolean isSameStatement(Row first, Row row) {
        return row.change().columns() == first.change().columns()
                && row.change().kind() == first.change().kind();
    }

    /** Uses the driver's batch: the values are ready for it, and Jdbi would look up a converter for each one. */
    private void execute(Handle handle, List<Row> run) throws SQLException {
        Change first = run.get(0).change();
        int keys = (int) first.columns().stream().filter(Column::key).count();
        boolean keyOnce = first.kind() == Change.Kind.WRITE
                && config.insertMode() == JdbcSinkConfig.InsertMode.UPSERT
                && dialect.upsertsKeyOnce();
        boolean keysLast = first.kind() == Change.Kind.WRITE && config.insertMode() == JdbcSinkConfig.InsertMode.UPDATE;
        try (PreparedStatement batch = handle.getConnection()
                .prepareStatement(statement(first, run.get(0).target(), keys))) {
            for (Row row : keyOnce ? lastOfEachKey(run, keys) : run) {
                @Nullable Object[] values = row.values();
                for (int i = 0; i < values.length; i++) {
                    int column = keysLast ? (i + keys) % values.length : i;
                    batch.setObject(i + 1, values[column]);
                }
                batch.addBatch();
            }
            batch.executeBatch();
        }
    }

    /** The last upsert of a key decides about its row. */
    private static Collection<Row> lastOfEachKey(List<Row> run, int keys) {
        Map<List<?>, Row> last = new LinkedHashMap<>();
        for (Row row : run) {
            last.put(Arrays.asList(row.values()).subList(0, keys), row);
        }
        return last.values();
    }

    private String statement(Change change, Tables.Target target, int keys) {
        List<String> keyNames = target.columns().subList(0, keys);
        List<String> others = target.columns().subList(keys, target.columns().size());
        if (change.kind() == Change.Kind.DELETE) {
            return dialect.delete(target.table(), keyNames);
        }
        return switch (config.insertMode()) {
            case INSERT -> dialect.insert(target.table(), target.columns());
            case UPSERT -> dialect.upsert(target.table(), keyNames, others);
            case UPDATE -> {
                if (others.isEmpty()) {
                    throw new ConnectException(
                            "table " + target.table()
                                    + ": nothing to update beside the primary key; set insert.mode=upsert, or see fields.whitelist");
                }
                yield dialect.update(target.table(), keyNames, others);
            }
        };
    }

    /** Reports a failed record and waits for the result, so that the offset does not pass it before. */
    private void setAside(SinkRecord record, String reason, Exception cause) {
        if (setAside.contains(record)) {
            return;
        }
        String message = "topic " + record.originalTopic() + " partition " + record.originalKafkaPartition()
                + " offset " + record.originalKafkaOffset() + ": " + reason;
        if (reporter == null) {
            throw new ConnectException(
                    message + "; correct the record or the table, or set errors.tolerance=all and"
                            + " errors.deadletterqueue.topic.name to set such records aside",
                    cause);
        }
        try {
            reporter.report(record, new ConnectException(message, cause)).get();
            setAside.add(record);
        } catch (ExecutionException e) {
            throw new ConnectException(message + "; it could not be set aside: " + e.getCause(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConnectException("stopped while a record was being set aside", e);
        }
    }
}
