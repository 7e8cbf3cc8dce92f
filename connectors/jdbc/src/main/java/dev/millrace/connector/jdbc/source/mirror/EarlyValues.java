package dev.millrace.connector.jdbc.source.mirror;

import dev.millrace.connector.jdbc.source.log.ChangeLog;
import dev.millrace.connector.jdbc.source.log.LogEvent;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.sql.SQLException;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Keeps a group open while its rows have looked-up values of later transactions. It waits in rounds, each until the log has passed all lookups
 * before that round. Only rows that never rest outlast several rounds, and their tables then have a problem. Log's thread only.
 */
final class EarlyValues {

    private static final int ROUNDS_MAX = 4;
    private static final long ROUND_MS_MIN = 1_000;

    private final ChangeLog log;
    private final MirroredTables tables;
    private List<Problem> raised = List.of();
    private int rounds;
    private long roundStartMs;
    private BooleanSupplier roundEnd = () -> true;

    EarlyValues(ChangeLog log, MirroredTables tables) {
        this.log = log;
        this.tables = tables;
    }

    /** Takes each commit, and returns whether a group may end with it. */
    boolean allowEndAt(LogEvent.Commit commit, long nowMs) throws SQLException {
        if (commit.isExact()) {
            rounds = 0;
            show(List.of());
            return true;
        }
        if (rounds > 0 && (nowMs - roundStartMs < ROUND_MS_MIN || !roundEnd.getAsBoolean())) {
            return false;
        }
        roundStartMs = nowMs;
        roundEnd = rounds == 0 ? () -> true : log.mark(); // Most groups end in the first round, which needs no query.
        if (++rounds <= ROUNDS_MAX) {
            return false;
        }
        show(tables.all().stream()
                .filter(table -> log.hasEarlyValues(table.name))
                .map(table -> Code.UNCERTAIN_ROWS.of(
                        "Readers of {} may see a generated or long value before the rest of its transaction, since the log lacks it and its row"
                                + " changes without a pause; give a table without generated columns REPLICA IDENTITY FULL.",
                        table.records.subject()))
                .toList());
        return true;
    }

    private void show(List<Problem> present) {
        if (!present.equals(raised)) {
            present.stream().filter(problem -> !raised.contains(problem)).forEach(Problem::raise);
            raised.stream().filter(problem -> !present.contains(problem)).forEach(Problem::withdraw);
            raised = present;
        }
    }
}
