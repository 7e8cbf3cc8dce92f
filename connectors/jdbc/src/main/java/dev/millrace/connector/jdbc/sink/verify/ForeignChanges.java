package dev.millrace.connector.jdbc.sink.verify;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.sink.table.DescribedTables;
import dev.millrace.connector.jdbc.sink.table.KeyIndexes;
import dev.millrace.connector.jdbc.sink.verify.RowCounts.Count;
import dev.millrace.connector.jdbc.sink.write.SinkParts;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Term;
import java.util.Set;
import java.util.function.Predicate;

/** Reports the tables that someone else has changed in the target. Task's thread only. */
public final class ForeignChanges {

    private final SinkParts parts;
    private final DescribedTables described;
    private final Predicate<String> hasAllRows;

    /**
     * @param hasAllRows whether a topic's table must keep all rows of its source. If so, {@link #check} warns of any change that it detects. If not, it warns
     *     in just two cases: the table was dropped, or the table has a key and was emptied
     */
    public ForeignChanges(SinkParts parts, DescribedTables described, Predicate<String> hasAllRows) {
        this.parts = parts;
        this.described = described;
        this.hasAllRows = hasAllRows;
    }

    /**
     * Warns if a table was dropped, emptied or altered, or has lost rows since the count {@code before}. Also warns if a trigger or rule of the database has
     * discarded rows that the sink wrote to the table.
     */
    void check(TableName table, Set<String> topics, Count before, Count now) {
        boolean isAltered = described.stamps().renew(table);
        if (isAltered) {
            parts.rows().forget();
        }
        boolean hasLostAll = before.rows() > 0 && now.rows() <= 0 && now.version() == before.version();
        if (hasLostAll && reportLoss(table, topics, now.rows() == 0)) {
            return;
        }
        if (isAltered) {
            doubt(table, topics, "was truncated, replaced or altered");
        } else if (before.hasLostRowsBy(now) && !described.growth().isShared(table)) {
            doubt(table, topics, "has lost rows");
        } else if (parts.transactions().takeIgnoredRows(table)) {
            doubt(table, topics, "has a trigger or rule that leaves rows out");
        }
    }

    private void doubt(TableName table, Set<String> topics, String reason) {
        topics.stream()
                .filter(hasAllRows)
                .forEach(topic -> Code.UNVERIFIED.warn(
                        "Table {} {} in the target; {} compares it with its source.",
                        Term.table(topic).as(table.toString()),
                        reason,
                        Term.VERIFY));
    }

    /**
     * Warns if a table was dropped or emptied, and returns whether it has warned. An emptied table without a key causes no warning, since that table may be a
     * queue whose reader deletes the rows that it has processed.
     */
    private boolean reportLoss(TableName name, Set<String> topics, boolean isEmpty) {
        Catalog.Table table = parts.database().catalog().find(name);
        boolean isLoss = table == null || (isEmpty && new KeyIndexes(parts.database()).hasKey(table));
        if (isLoss) {
            topics.forEach(topic -> Code.NEEDS_REPAIR.warn(
                    "Table {} was {} in the target; if its source still has it, {} --repair writes its rows again.",
                    Term.table(topic).as(name.toString()),
                    table == null ? "dropped" : "emptied",
                    Term.VERIFY));
        }
        return isLoss;
    }
}
