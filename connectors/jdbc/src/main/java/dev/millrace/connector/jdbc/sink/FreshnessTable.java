package dev.millrace.connector.jdbc.sink;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.OwnTables;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.contract.problem.Code;
import java.sql.PreparedStatement;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/** Tells the readers of the target how fresh its tables are, in a table beside that of the offsets. Task's thread only. */
final class FreshnessTable {
    private static final List<Column> COLUMNS = List.of(
            new Column("TABLE_NAME", Schema.STRING_SCHEMA, true),
            new Column("CONNECTOR", Schema.STRING_SCHEMA, true),
            new Column("AS_OF", Schema.INT64_SCHEMA, false));

    /** An idle sink changes 20 rows a second at most. */
    private static final long PAUSE_MS_PER_ROW = 50;

    private final Database database;
    private final JdbcSinkConfig config;
    private @Nullable String upsert;
    private long dueMs = Long.MIN_VALUE;

    FreshnessTable(Database database, JdbcSinkConfig config) {
        this.database = database;
        this.config = config;
    }

    /** @param asOfMs by topic. A table keeps its row while one of its topics is missing there */
    void update(Map<TableName, Set<String>> tables, Map<String, Long> asOfMs, long nowMs) {
        Map<String, Long> seconds = new TreeMap<>();
        tables.forEach((table, topics) -> {
            if (asOfMs.keySet().containsAll(topics)) {
                topics.forEach(
                        topic -> seconds.merge(table.toString(), asOfMs.getOrDefault(topic, 0L) / 1_000, Math::min));
            }
        });
        if (nowMs < dueMs || seconds.isEmpty()) {
            return;
        }
        dueMs = nowMs + seconds.size() * PAUSE_MS_PER_ROW;
        String statement = upsert == null ? prepare() : upsert;
        upsert = null; // After a failure, the table is looked up again.
        database.transaction(handle -> {
            try (PreparedStatement batch = handle.getConnection().prepareStatement(statement)) {
                for (Map.Entry<String, Long> table : seconds.entrySet()) {
                    batch.setString(1, table.getKey());
                    batch.setString(2, config.connector());
                    batch.setLong(3, table.getValue());
                    batch.addBatch();
                }
                batch.executeBatch();
            }
        });
        upsert = statement;
    }

    /** Finds or creates the table, and returns the upsert of a row. */
    private String prepare() {
        Catalog catalog = database.catalog();
        TableName name = TableName.in(config.offsetsTable().schema(), OwnTables.FRESHNESS);
        if (catalog.find(name) == null) {
            database.define(SinkOffsets.definition(database, name, COLUMNS), () -> catalog.find(name) != null);
        }
        Catalog.Table table = catalog.find(name);
        if (table == null
                || !table.columns().keySet().stream()
                        .map(column -> column.toUpperCase(Locale.ROOT))
                        .toList()
                        .equals(COLUMNS.stream().map(Column::name).toList())) {
            throw Code.TABLE_MISMATCH.error("table {} has other columns; drop it", name);
        }
        List<TableColumn> columns = List.copyOf(table.columns().values());
        return database.dialect().upsert(table.name(), columns.subList(0, 2), columns.subList(2, 3));
    }
}
