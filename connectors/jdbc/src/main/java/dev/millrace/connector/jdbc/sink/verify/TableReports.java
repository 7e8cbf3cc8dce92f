package dev.millrace.connector.jdbc.sink.verify;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.sink.config.JdbcSinkConfig;
import dev.millrace.connector.jdbc.sink.offset.SinkOffsets;
import dev.millrace.connector.jdbc.sql.OwnTables;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.contract.TargetFigures;
import dev.millrace.rows.contract.problem.ProblemException;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the tables' row counts to the worker, and writes their freshness to the target. A database failure is only logged. Task's thread only. */
public final class TableReports {
    private static final Logger LOG = LoggerFactory.getLogger(TableReports.class);
    private static final long RETRY_MS = 60_000;

    private final Database database;
    private final TargetFigures figures;
    private final LongSupplier clockMs;
    private final RowCounts counts;
    private final @Nullable FreshnessTable freshness;
    private long retryMs = Long.MIN_VALUE;

    public TableReports(
            Database database,
            JdbcSinkConfig config,
            SinkOffsets offsets,
            TargetFigures figures,
            ForeignChanges changes,
            LongSupplier clockMs) {
        this.database = database;
        this.figures = figures;
        this.clockMs = clockMs;
        this.counts = new RowCounts(database, offsets, clockMs, changes);
        this.freshness = config.writesFreshness() ? new FreshnessTable(database, config, offsets) : null;
    }

    /** Reports on the tables of these topics. Call it between two transactions. */
    public void update(Set<String> ownTopics) {
        long nowMs = clockMs.getAsLong();
        if (figures.freshness() == null) {
            return;
        }
        try {
            Map<TableName, Set<String>> tables = tablesOf(database, ownTopics);
            figures.setRows(counts.update(tables));
            if (freshness != null && nowMs >= retryMs) {
                freshness.update(tables, figures, nowMs);
            }
        } catch (JdbiException | ProblemException e) {
            retryMs = nowMs + RETRY_MS;
            LOG.info(
                    "The rows or the freshness of tables are not reported, will try again: error={}",
                    e instanceof JdbiException refusal ? database.explain(refusal) : e.getMessage());
        }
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
