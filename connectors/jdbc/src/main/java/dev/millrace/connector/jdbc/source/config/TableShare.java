package dev.millrace.connector.jdbc.source.config;

import dev.millrace.connector.jdbc.source.query.QualifiedName;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Term;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/**
 * A task's share of the tables that are read once by a key of one whole number. The key's remainder chooses the task. So the tasks need not
 * agree on any bounds, and gaps in the keys don't matter. The database walks the whole index for each task. The first task reads all other
 * tables.
 */
public record TableShare(int task, int taskCount) {

    static final TableShare ALL = new TableShare(0, 1);

    /** Each task costs the database a pass over the table. */
    static final int TASKS_MAX = 8;

    /** Spreads keys that grow in steps, such as 4 or 1024. Stored offsets depend on it. */
    private static final int PRIME = 1009;

    /** Returns whether the task also does the work that is not shared. */
    public boolean isFirst() {
        return task == 0;
    }

    /** Returns the source partitions of a table's shares, for all numbers of tasks. */
    public static List<Map<String, String>> partitions(QualifiedName table) {
        List<Map<String, String>> all = new ArrayList<>();
        for (int count = 2; count <= TASKS_MAX; count++) {
            all.addAll(partitions(table, count));
        }
        return all;
    }

    private static List<Map<String, String>> partitions(QualifiedName table, int count) {
        List<Map<String, String>> shares = new ArrayList<>();
        for (int index = 0; index < count; index++) {
            shares.add(OffsetFormat.sharePartition(table, index, count));
        }
        return shares;
    }

    /**
     * Returns this task's scan of a table that can be shared; null if it has none. A table continues as it has begun.
     *
     * @param begun the source partitions that have an offset
     * @param shares whether to share a table that has not begun
     * @throws ConnectException when another number of tasks has begun the table
     */
    public @Nullable ScanPlan of(ScanPlan whole, QualifiedName table, Set<Map<String, String>> begun, boolean shares) {
        if (whole.partitions().stream().anyMatch(begun::contains)) {
            return unshared(whole);
        }
        for (int count = 2; count <= TASKS_MAX; count++) {
            if (count != taskCount && partitions(table, count).stream().anyMatch(begun::contains)) {
                throw Code.STALE_OFFSETS.error(
                        "it was begun by {} tasks, and can't be continued by {}: restore {}, or {start-again}",
                        count,
                        taskCount,
                        Term.key("parallelism").as("the parallelism"));
            }
        }
        if (taskCount == 1 || (!shares && begun.isEmpty())) {
            return unshared(whole);
        }
        String key = whole.key().values().iterator().next().expression();
        // PostgreSQL expects few rows of an equation, and would then sort the whole table for each page.
        String filter = "CASE WHEN COALESCE(ABS(" + key + " % " + PRIME + "), 0) % " + taskCount + " = " + task
                + " THEN 1 ELSE 0 END <> 0";
        return new ScanPlan(
                whole.kind(),
                List.of(OffsetFormat.sharePartition(table, task, taskCount)),
                whole.key(),
                filter,
                whole.initial());
    }

    public @Nullable ScanPlan unshared(ScanPlan whole) {
        return isFirst() ? whole : null;
    }
}
