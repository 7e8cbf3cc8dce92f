package dev.millrace.connector.jdbc.sink.verify;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.sink.config.JdbcSinkConfig;
import dev.millrace.connector.jdbc.sink.offset.SinkOffsets;
import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.OwnTables;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.contract.TargetFigures;
import dev.millrace.rows.contract.problem.Code;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;
import org.jdbi.v3.core.HandleConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Maintains a table that tells readers of the target how fresh each table is: the column {@code AS_OF} has the time of the source's state that the table shows,
 * and {@code SOURCE_POSITION} its position in the source's log. The freshness table is in the same schema as the table of offsets. One thread.
 */
final class FreshnessTable {
    private static final List<Column> COLUMNS = List.of(
            new Column("TABLE_NAME", Schema.STRING_SCHEMA, true),
            new Column("CONNECTOR", Schema.STRING_SCHEMA, true),
            new Column("AS_OF", Schema.INT64_SCHEMA, false),
            new Column("SOURCE_POSITION", Schema.OPTIONAL_STRING_SCHEMA, false));

    /** The index of {@code SOURCE_POSITION}. The tables of earlier releases lack it, and a sink that may not add it writes no positions. */
    private static final int POSITION = 3;

    /** The pause after an update of the freshness table, for each row that the update has written. It limits the writes to 20 rows a second. */
    private static final long PAUSE_MS_PER_ROW = 50;

    private record Row(String table, String connector) {}

    private final Database database;
    private final JdbcSinkConfig config;
    private final SinkOffsets offsets;
    private Catalog.@Nullable Table found;
    private boolean hasLooked;
    private long dueMs = Long.MIN_VALUE;

    FreshnessTable(Database database, JdbcSinkConfig config, SinkOffsets offsets) {
        this.offsets = offsets;
        this.database = database;
        this.config = config;
    }

    /**
     * Writes the "as of" time of each table, unless the pause after the last update is still running. A table's time is the oldest time of its topics. While
     * the time of one of those topics is unknown, the table's row is left unchanged.
     *
     * @return the tables whose rows were written
     */
    Set<TableName> update(Map<TableName, Set<String>> tables, TargetFigures figures, long nowMs) {
        if (nowMs < dueMs) {
            return Set.of();
        }
        Map<String, Long> seconds = secondsOf(tables, Objects.requireNonNullElse(figures.freshness(), Map.of()));
        if (seconds.isEmpty()) {
            return Set.of();
        }
        dueMs = nowMs + seconds.size() * PAUSE_MS_PER_ROW;
        Catalog.Table own = found == null ? prepare() : found;
        found = null; // After a failure, the table is looked up again.
        List<TableColumn> columns = List.copyOf(own.columns().values());
        String upsert = database.dialect().upsert(own.name(), columns.subList(0, 2), columns.subList(2, POSITION));
        database.transaction(handle -> {
            try (PreparedStatement batch = handle.getConnection().prepareStatement(upsert)) {
                for (Map.Entry<String, Long> table : seconds.entrySet()) {
                    batch.setString(1, table.getKey());
                    batch.setString(2, config.connector());
                    batch.setLong(3, table.getValue());
                    batch.addBatch();
                }
                batch.executeBatch();
            }
        });
        removeObsoleteRows(own, seconds.keySet(), figures);
        found = own;
        return tables.keySet().stream()
                .filter(table -> seconds.containsKey(table.toString()))
                .collect(Collectors.toSet());
    }

    /**
     * Returns the work by which a transaction gives its tables their positions; null if there is none. Only {@link #update} adds rows, so a table has
     * its first position some seconds after its load. After a failure of that work, transactions do without it until the next update.
     */
    @Nullable
    HandleConsumer<SQLException> positioning(Set<TableName> tables, Map<String, String> positions) {
        if (found == null && !hasLooked) {
            found = database.catalog().find(name());
            hasLooked = true;
        }
        Catalog.Table own = found;
        if (own == null || !hasColumns(own, COLUMNS) || tables.isEmpty()) {
            return null;
        }
        List<String> columns =
                own.columns().keySet().stream().map(database.dialect()::quote).toList();
        String update = "UPDATE %s SET %s = ? WHERE %s = ? AND %s = ?"
                .formatted(database.dialect().quote(own.name()), columns.get(POSITION), columns.get(0), columns.get(1));
        return handle -> {
            try (PreparedStatement batch = handle.getConnection().prepareStatement(update)) {
                for (TableName table : tables) {
                    batch.setString(1, positions.get(table.toString()));
                    batch.setString(2, table.toString());
                    batch.setString(3, config.connector());
                    batch.addBatch();
                }
                batch.executeBatch();
            } catch (SQLException e) {
                found = null;
                throw e;
            }
        };
    }

    private static Map<String, Long> secondsOf(Map<TableName, Set<String>> tables, Map<String, Long> asOfMs) {
        Map<String, Long> seconds = new TreeMap<>();
        tables.forEach((table, topics) -> {
            if (asOfMs.keySet().containsAll(topics)) {
                topics.forEach(
                        topic -> seconds.merge(table.toString(), asOfMs.getOrDefault(topic, 0L) / 1_000, Math::min));
            }
        });
        return seconds;
    }

    private void removeObsoleteRows(Catalog.Table own, Set<String> current, TargetFigures figures) {
        Set<Row> others = database.call(
                handle -> handle.select("SELECT * FROM " + database.dialect().quote(own.name()))
                        .map((row, context) -> new Row(row.getString(1), row.getString(2)))
                        .filter(row -> !current.contains(row.table) || !row.connector.equals(config.connector()))
                        .set());
        String delete = database.dialect()
                .delete(own.name(), List.copyOf(own.columns().keySet()).subList(0, 2));
        // Delete the rows about staging tables, dropped tables and deleted sinks. This release writes no rows about
        // staging tables, but the freshness table may have some from an earlier release.
        Stream<Row> ofStaging = others.stream().filter(row -> row.table.contains(OwnTables.STAGING_PREFIX));
        Stream.of(ofStaging, ofDroppedTables(others, figures), ofFormerSinks(others, current, figures))
                .flatMap(rows -> rows)
                .forEach(row -> database.transaction(handle -> handle.execute(delete, row.table, row.connector)));
    }

    private Stream<Row> ofDroppedTables(Set<Row> rows, TargetFigures figures) {
        return database.terms().tables().entrySet().stream()
                .filter(table -> rows.contains(new Row(table.getKey().toString(), config.connector())))
                .filter(table -> table.getValue().stream().noneMatch(figures.rows()::containsKey))
                .filter(table -> database.catalog().find(table.getKey()) == null)
                .map(table -> new Row(table.getKey().toString(), config.connector()));
    }

    /**
     * Returns the freshness rows that deleted sinks have left for tables that this sink now writes. A sink counts as deleted if the workers don't know it,
     * although it has read from this Kafka cluster. The rows of another cluster's sink stay, since these workers don't know that sink even while it runs.
     */
    private Stream<Row> ofFormerSinks(Set<Row> rows, Set<String> current, TargetFigures figures) {
        List<Row> unknown = rows.stream()
                .filter(row ->
                        current.contains(row.table) && !figures.connectors().contains(row.connector))
                .toList();
        Set<String> peers = unknown.isEmpty() ? Set.of() : offsets.peers();
        return unknown.stream().filter(row -> peers.contains(row.connector));
    }

    private TableName name() {
        return TableName.in(config.offsetsTable().schema(), OwnTables.FRESHNESS);
    }

    private Catalog.Table prepare() {
        Catalog catalog = database.catalog();
        TableName name = name();
        if (catalog.find(name) == null) {
            database.define(SinkOffsets.definition(database, name, COLUMNS), () -> catalog.find(name) != null);
        }
        Catalog.Table table = catalog.find(name);
        List<Column> released = COLUMNS.subList(0, POSITION);
        if (table != null && hasColumns(table, released)) {
            SinkOffsets.addIfAllowed(database, table.name(), COLUMNS.get(POSITION));
            table = catalog.find(name);
        }
        if (table == null || !(hasColumns(table, COLUMNS) || hasColumns(table, released))) {
            throw Code.TABLE_MISMATCH.error("table {} has other columns; drop it", name);
        }
        return table;
    }

    private static boolean hasColumns(Catalog.Table table, List<Column> columns) {
        return table.columns().keySet().stream()
                .map(column -> column.toUpperCase(Locale.ROOT))
                .toList()
                .equals(columns.stream().map(Column::name).toList());
    }
}
