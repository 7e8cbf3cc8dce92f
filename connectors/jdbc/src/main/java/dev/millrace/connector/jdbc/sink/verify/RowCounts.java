package dev.millrace.connector.jdbc.sink.verify;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.sink.offset.SinkOffsets;
import dev.millrace.connector.jdbc.sql.TableName;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Counts the rows of the sink's tables, using only a small share of the task's time. Each count is passed to {@link ForeignChanges}, which warns if another
 * program has changed the table. Task's thread only.
 */
final class RowCounts {
    /** If the server estimates more rows than this for a table, the estimate replaces a count. */
    private static final long EXACT_MAX = 100_000;

    private static final long WITHOUT_ESTIMATE_MAX = 1_000_000;

    private static final MathContext ESTIMATE_DIGITS = new MathContext(2);
    private static final long ROUND_MS_MAX = 100;

    /**
     * The pause after a round of counting, as a multiple of the round's duration. It keeps counting to about 2 % of a busy task's time. An idle task uses the
     * larger factor below, so that thousands of idle tables don't keep a core busy.
     */
    private static final int PAUSE_PER_WORK = 50;

    private static final int IDLE_PAUSE_PER_WORK = 400;
    private static final long PAUSE_MS_MAX = 20_000;

    /**
     * The most tables without new records that one round counts. Such tables are counted at all because their counts can still change: another program may
     * write to them, or the server may update its estimate late.
     */
    private static final int UNCHANGED_PER_ROUND = 30;

    /**
     * @param version the progress of the table's topics at the time of the count; it grows by at least one for each written record
     * @param rows negative if unknown
     */
    record Count(long version, long rows, long atMs) {
        static final Count NONE = new Count(-1, -1, Long.MIN_VALUE);

        /**
         * Returns whether the table has lost more rows between this count and {@code later} than the sink's own deletes can explain. The sink is assumed to
         * delete at most one row per record. If this count is above {@code EXACT_MAX}, it may be an overestimate, so it is halved to avoid a false warning.
         */
        boolean hasLostRowsBy(Count later) {
            long surely = rows > EXACT_MAX ? rows / 2 : rows;
            return later.rows >= 0 && later.version >= version && surely - later.rows > later.version - version;
        }
    }

    private final Database database;
    private final SinkOffsets offsets;
    private final LongSupplier clockMs;
    private final ForeignChanges changes;
    private final Map<TableName, Count> counts = new HashMap<>();
    private Map<String, Long> lastProgress = Map.of();
    private long dueMs = Long.MIN_VALUE;

    RowCounts(Database database, SinkOffsets offsets, LongSupplier clockMs, ForeignChanges changes) {
        this.changes = changes;
        this.database = database;
        this.offsets = offsets;
        this.clockMs = clockMs;
    }

    /** Counts some tables if a round is due, and returns the last known number of rows for each topic. */
    Map<String, Long> update(Map<TableName, Set<String>> tables) {
        long startMs = clockMs.getAsLong();
        if (startMs >= dueMs) {
            Map<String, Long> progress = offsets.progressByTopic();
            countOldest(tables, progress, startMs + ROUND_MS_MAX);
            int pausePerWork = progress.equals(lastProgress) ? IDLE_PAUSE_PER_WORK : PAUSE_PER_WORK;
            lastProgress = progress;
            dueMs = startMs + Math.min(PAUSE_MS_MAX, pausePerWork * (clockMs.getAsLong() - startMs));
        }
        Map<String, Long> rows = new HashMap<>();
        tables.forEach((table, topics) -> {
            if (last(table).rows >= 0) {
                topics.forEach(topic -> rows.merge(topic, last(table).rows, Long::sum));
            }
        });
        return rows;
    }

    private void countOldest(Map<TableName, Set<String>> tables, Map<String, Long> progress, long untilMs) {
        int unchanged = 0;
        for (TableName table : tables.keySet().stream()
                .sorted(Comparator.comparingLong(each -> last(each).atMs))
                .toList()) {
            Set<String> topics = tables.getOrDefault(table, Set.of());
            long version = versionOf(topics, progress);
            Count before = last(table);
            if (version == before.version && ++unchanged > UNCHANGED_PER_ROUND) {
                continue;
            }
            long rows = database.unlessRefused(() -> count(table)).orElse(-1L);
            // If the table has shrunk, read the offsets again. Another task of this sink may have deleted rows during
            // the count, and those deletes must not be blamed on another program.
            long versionAfter = rows < before.rows ? versionOf(topics, offsets.progressByTopic()) : version;
            changes.check(table, topics, before, new Count(versionAfter, rows, clockMs.getAsLong()));
            counts.put(table, new Count(version, rows, clockMs.getAsLong()));
            if (clockMs.getAsLong() >= untilMs) {
                return;
            }
        }
    }

    private static long versionOf(Set<String> topics, Map<String, Long> progress) {
        return topics.stream()
                .mapToLong(topic -> progress.getOrDefault(topic, 0L))
                .sum();
    }

    private Count last(TableName table) {
        return counts.getOrDefault(table, Count.NONE);
    }

    private long count(TableName table) {
        String estimation = database.dialect().reading().rowEstimateQuery();
        String name = database.dialect().quote(table);
        long limit = estimation == null ? WITHOUT_ESTIMATE_MAX : EXACT_MAX;
        long estimate = estimation == null || table.schema() == null
                ? -1
                : number(estimation, table.parts().toArray());
        if (estimate > EXACT_MAX) {
            return BigDecimal.valueOf(estimate).round(ESTIMATE_DIGITS).longValue();
        }
        long first =
                number("SELECT COUNT(*) FROM (SELECT 1 AS one FROM " + name + " LIMIT " + (limit + 1) + ") first_rows");
        return first > limit ? -1 : first;
    }

    private long number(String query, Object... values) {
        return database.call(
                        handle -> handle.select(query, values).mapTo(Long.class).findFirst())
                .orElse(-1L);
    }
}
