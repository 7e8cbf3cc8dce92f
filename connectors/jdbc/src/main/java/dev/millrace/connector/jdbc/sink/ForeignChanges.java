package dev.millrace.connector.jdbc.sink;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.sink.RowCounts.Count;
import dev.millrace.connector.jdbc.sink.table.DescribedTables;
import dev.millrace.connector.jdbc.sink.table.KeyIndexes;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Term;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Reports the tables that someone else has changed in the target. Task's thread only.
 *
 * @param hasAllRows whether the table of a topic must have all its rows. Users may delete the old rows of other tables
 * @param onAltered has the sink read its tables' columns again
 */
record ForeignChanges(Database database, DescribedTables described, Predicate<String> hasAllRows, Runnable onAltered) {

    /** Compares a table with the sink's last look at it. */
    void check(TableName table, Set<String> topics, Count before, Count now) {
        boolean isAltered = described.stamps().renew(table);
        if (isAltered) {
            onAltered.run();
        }
        boolean hasLostAll = before.rows() > 0 && now.rows() <= 0 && now.version() == before.version();
        if (hasLostAll && reportLoss(table, topics, now.rows() == 0)) {
            return;
        }
        if (isAltered || (before.hasLostRowsBy(now) && !described.growth().isShared(table))) {
            topics.stream()
                    .filter(hasAllRows)
                    .forEach(topic -> Code.UNVERIFIED.warn(
                            "Table {} {} in the target; {} compares it with its source.",
                            Term.table(topic).as(table.toString()),
                            isAltered ? "was truncated, replaced or altered" : "has lost rows",
                            Term.VERIFY));
        }
    }

    /** Returns whether it has reported the table. One without a key may be a queue that its reader empties. */
    private boolean reportLoss(TableName name, Set<String> topics, boolean isEmpty) {
        Catalog.Table table = database.catalog().find(name);
        boolean isLoss = table == null || (isEmpty && new KeyIndexes(database).hasKey(table));
        if (isLoss) {
            topics.forEach(topic -> Code.NEEDS_REPAIR.warn(
                    "Table {} was {} in the target; {} --repair writes its rows again.",
                    Term.table(topic).as(name.toString()),
                    table == null ? "dropped" : "emptied",
                    Term.VERIFY));
        }
        return isLoss;
    }
}
