package dev.millrace.connector.jdbc.postgres.log;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Notices the statements that change rows without an entry in the log, such as the TRUNCATE of a partition, by a checksum of the catalog. One look
 * covers all transactions that it sees, so a backlog needs only one. Log's thread only.
 */
final class CatalogWatch {

    /**
     * A table's row gets another xmin when the table is rewritten, renamed, attached or detached, or gets a column. The far larger catalog of
     * columns is left out, since its other changes keep all values.
     */
    private static final String QUERY = "SELECT " + VisibleTransactions.SQL + """
            , concat(count(*), ' ', sum(CAST(CAST(version AS text) AS bigint))) FROM (
                SELECT xmin FROM pg_class
                WHERE oid >= 16384 AND relkind IN ('r', 'p') AND (relispartition OR oid IN (SELECT prrelid FROM pg_publication_rel))
                UNION ALL SELECT xmin FROM pg_enum
                UNION ALL SELECT xmin FROM pg_namespace) entries (version)""";

    /** The pauses double up to this one. The mirror then goes on, since it may itself be the standby for which a commit waits. */
    private static final long PAUSE_MS_MAX = 128;

    private final Queries sql;

    /** The log's transactions that no look has seen. */
    private final List<Integer> unseen = new ArrayList<>();

    private @Nullable VisibleTransactions seen;
    private String checksum = "";

    CatalogWatch(Queries sql) {
        this.sql = sql;
    }

    void onCommit(int xid) {
        if (seen == null || !seen.include(xid)) {
            unseen.add(xid);
        }
    }

    /** Returns whether the catalog has changed since the last call, at least up to the last commit. */
    boolean hasChanged() throws SQLException, InterruptedException {
        String before = checksum;
        for (long pauseMs = 0; !unseen.isEmpty() && pauseMs <= PAUSE_MS_MAX; pauseMs = Math.max(1, 2 * pauseMs)) {
            TimeUnit.MILLISECONDS.sleep(pauseMs);
            List<String> row = sql.rows(QUERY).get(0);
            seen = VisibleTransactions.parse(row.get(0));
            checksum = row.get(1);
            unseen.removeIf(seen::include);
        }
        unseen.clear();
        return !checksum.equals(before);
    }
}
