package dev.millrace.connector.jdbc.sink.verify;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.sink.config.JdbcSinkConfig;
import dev.millrace.connector.jdbc.sink.offset.SinkOffsets;
import dev.millrace.connector.jdbc.sql.OwnTables;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.contract.TableSinkContext;
import dev.millrace.rows.contract.TargetFigures;
import dev.millrace.rows.contract.problem.ProblemException;
import java.sql.SQLException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.HandleConsumer;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the tables' row counts to the worker, and writes their freshness and positions to the target. A database failure is only logged. Task's thread only. */
public final class TableReports {
    private static final Logger LOG = LoggerFactory.getLogger(TableReports.class);
    private static final long RETRY_MS = 60_000;

    private final Database database;
    private final TableSinkContext worker;
    private final TargetFigures figures;
    private final LongSupplier clockMs;
    private final RowCounts counts;
    private final @Nullable FreshnessTable freshness;
    private long retryMs = Long.MIN_VALUE;

    public TableReports(
            Database database,
            JdbcSinkConfig config,
            SinkOffsets offsets,
            TableSinkContext worker,
            ForeignChanges changes,
            LongSupplier clockMs) {
        this.database = database;
        this.worker = worker;
        this.figures = worker.figures();
        this.clockMs = clockMs;
        this.counts = new RowCounts(database, offsets, clockMs, changes);
        this.freshness = config.writesFreshness() ? new FreshnessTable(database, config, offsets) : null;
    }

    /**
     * Reports on the tables of these topics. Call it between two transactions.
     *
     * @param hasDeliveredRows tells within a transaction whether the tables have the delivered records, and no later ones
     */
    public void update(Set<String> ownTopics, Predicate<Handle> hasDeliveredRows) {
        long nowMs = clockMs.getAsLong();
        if (figures.freshness() == null) {
            return;
        }
        try {
            Map<TableName, Set<String>> tables = tablesOf(database, ownTopics);
            figures.setRows(counts.update(tables));
            if (freshness != null && nowMs >= retryMs) {
                Set<TableName> fresh = freshness.update(tables, figures, nowMs);
                movePositions(
                        fresh.isEmpty() ? null : freshness.positioning(fresh, positionsOf(tables)), hasDeliveredRows);
            }
        } catch (JdbiException | ProblemException e) {
            retryMs = nowMs + RETRY_MS;
            LOG.info(
                    "The rows or the freshness of tables are not reported, will try again: error={}",
                    e instanceof JdbiException refusal ? database.explain(refusal) : e.getMessage());
        }
    }

    /** A task that was replaced must not set positions back. It updates first and tests afterwards, so its row locks keep a successor's step from committing in between. */
    private void movePositions(@Nullable HandleConsumer<SQLException> work, Predicate<Handle> hasDeliveredRows) {
        if (work != null) {
            database.transaction(handle -> {
                work.useHandle(handle);
                if (!hasDeliveredRows.test(handle)) {
                    handle.getConnection().rollback();
                }
            });
        }
    }

    /** Returns the work that writes the positions of these topics' tables in the transaction of a step; null if there is none. */
    public @Nullable HandleConsumer<SQLException> positioning(Set<String> topics) {
        if (freshness == null) {
            return null;
        }
        Map<TableName, Set<String>> tables = tablesOf(database, topics);
        return freshness.positioning(tables.keySet(), positionsOf(tables));
    }

    /** Returns the position of each table whose topics have the same one, by the table's name. Those of several mirrors are listed as name=position. */
    private Map<String, String> positionsOf(Map<TableName, Set<String>> tables) {
        Map<String, Map<String, String>> ofTopics = worker.logPositions();
        Map<String, String> positions = new HashMap<>();
        tables.forEach((table, topics) -> {
            List<Map<String, String>> found = topics.stream()
                    .map(topic -> ofTopics.getOrDefault(topic, Map.of()))
                    .distinct()
                    .toList();
            if (found.size() == 1 && !found.getFirst().isEmpty()) {
                positions.put(table.toString(), textOf(found.getFirst()));
            }
        });
        return positions;
    }

    private static String textOf(Map<String, String> byMirror) {
        return byMirror.entrySet().stream()
                .map(mirror -> byMirror.size() == 1 ? mirror.getValue() : mirror.getKey() + "=" + mirror.getValue())
                .collect(Collectors.joining(" "));
    }

    /**
     * Returns the tables of these topics, each with all topics that are written to it. Staging tables are left out. If any table name includes a database
     * schema, the names without a schema are left out as well. The sink has remembered those names before it created their tables, and they are now outdated.
     */
    static Map<TableName, Set<String>> tablesOf(Database database, Set<String> ownTopics) {
        Map<TableName, Set<String>> tables = new HashMap<>(database.terms().tables());
        tables.values().removeIf(topics -> Collections.disjoint(ownTopics, topics));
        tables.keySet().removeIf(table -> table.table().startsWith(OwnTables.STAGING_PREFIX));
        if (tables.keySet().stream().anyMatch(table -> table.schema() != null)) {
            tables.keySet().removeIf(table -> table.schema() == null);
        }
        return tables;
    }
}
