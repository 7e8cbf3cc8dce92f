package dev.millrace.connector.jdbc.sink;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.sql.TableName;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/** Counts the rows of the tables that have changed, in a small share of the task's time. Task's thread only. */
final class RowCounts {
    /** Beyond this, a server's own estimate stands in. */
    private static final long EXACT_MAX = 100_000;

    private static final long WITHOUT_ESTIMATE_MAX = 1_000_000;

    private static final MathContext ESTIMATE_DIGITS = new MathContext(2);
    private static final long ROUND_MS_MAX = 100;
    private static final int PAUSE_PER_WORK = 50;
    private static final long PAUSE_MS_MAX = 20_000;
    private static final long ESTIMATE_AGE_MS_MAX = 120_000;

    /**
     * @param version the sum of its topics' offsets at that time
     * @param rows negative if unknown
     */
    private record Count(long version, long rows, long atMs) {
        static final Count NONE = new Count(-1, -1, Long.MIN_VALUE);

        /** A server renews its estimate some time after a change. */
        boolean holds(long presentVersion, long nowMs) {
            boolean isExact = rows >= 0 && rows <= EXACT_MAX;
            return version == presentVersion && (isExact || nowMs - atMs < ESTIMATE_AGE_MS_MAX);
        }
    }

    private final Database database;
    private final SinkOffsets offsets;
    private final LongSupplier clockMs;
    private final Map<TableName, Count> counts = new HashMap<>();
    private long dueMs = Long.MIN_VALUE;

    RowCounts(Database database, SinkOffsets offsets, LongSupplier clockMs) {
        this.database = database;
        this.offsets = offsets;
        this.clockMs = clockMs;
    }

    /** Counts some tables, and returns the last known rows by topic. */
    Map<String, Long> update(Map<TableName, Set<String>> tables) {
        long startMs = clockMs.getAsLong();
        if (startMs >= dueMs) {
            countOldest(tables, startMs + ROUND_MS_MAX);
            dueMs = startMs + Math.min(PAUSE_MS_MAX, PAUSE_PER_WORK * (clockMs.getAsLong() - startMs));
        }
        Map<String, Long> rows = new HashMap<>();
        tables.forEach((table, topics) -> {
            if (last(table).rows >= 0) {
                topics.forEach(topic -> rows.merge(topic, last(table).rows, Long::sum));
            }
        });
        return rows;
    }

    private void countOldest(Map<TableName, Set<String>> tables, long untilMs) {
        Map<String, Long> written = new HashMap<>();
        offsets.written().forEach((partition, next) -> written.merge(partition.topic(), next, Long::sum));
        for (TableName table : tables.keySet().stream()
                .sorted(Comparator.comparingLong(each -> last(each).atMs))
                .toList()) {
            long version = tables.getOrDefault(table, Set.of()).stream()
                    .mapToLong(topic -> written.getOrDefault(topic, 0L))
                    .sum();
            if (!last(table).holds(version, untilMs)) {
                counts.put(
                        table,
                        new Count(
                                version,
                                database.unlessRefused(() -> count(table)).orElse(-1L),
                                clockMs.getAsLong()));
                if (clockMs.getAsLong() >= untilMs) {
                    return;
                }
            }
        }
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
