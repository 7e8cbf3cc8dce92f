package dev.millrace.connector.jdbc.postgres.log;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The transactions that a query's snapshot sees. The log has a commit a moment before any snapshot does, and long before if the server waits for a
 * synchronous standby. Ids have 32 bits, as in the log, and wrap around.
 */
record VisibleTransactions(int oldestUnseen, int firstUnseen, Set<Integer> running) {

    /** The expression whose value {@link #parse} takes. */
    static final String SQL = "CAST(pg_current_snapshot() AS text)";

    private static final Pattern SEPARATOR = Pattern.compile("[:,]");

    static VisibleTransactions parse(String snapshot) {
        List<Integer> ids = SEPARATOR
                .splitAsStream(snapshot)
                .map(id -> (int) Long.parseLong(id))
                .toList();
        return new VisibleTransactions(ids.get(0), ids.get(1), Set.copyOf(ids.subList(2, ids.size())));
    }

    boolean include(int xid) {
        return xid - firstUnseen < 0 && !running.contains(xid);
    }
}
