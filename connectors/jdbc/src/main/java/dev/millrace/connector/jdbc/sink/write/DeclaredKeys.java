package dev.millrace.connector.jdbc.sink.write;

import dev.millrace.connector.jdbc.database.TableTerms;
import dev.millrace.connector.jdbc.sink.row.Key;
import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sink.row.Target;
import dev.millrace.connector.jdbc.sink.row.ValueStatements;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.contract.problem.Code;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Prepares rows for a table whose key the user has declared, while the query that produces the rows has no key. Such a query sends an update as a delete and an
 * insert, and this class merges the two. The query may also produce two rows with the same declared key, and this class warns of that. One thread at a time.
 */
final class DeclaredKeys {

    private final Set<TableName> warned = new HashSet<>();
    private final TableTerms terms;

    DeclaredKeys(TableTerms terms) {
        this.terms = terms;
    }

    /**
     * Returns the rows, leaving out each change that is followed by an upsert of the same declared key. So a delete and an insert of one key become a single
     * upsert. Running the delete would do harm: it could cascade to child rows, and the row would lose the values in columns that the query does not fill.
     */
    List<SinkRow> mergeUpdates(ValueStatements statements, List<SinkRow> rows) throws SQLException {
        Map<TableName, Map<@Nullable Key, List<SinkRow>>> changes = new HashMap<>();
        for (SinkRow row : rows) {
            if (row.target().hasDeclaredKey()) {
                changes.computeIfAbsent(row.target().table(), table -> new HashMap<>())
                        .computeIfAbsent(row.key(), key -> new ArrayList<>())
                        .add(row);
            }
        }
        Set<SinkRow> dropped = Collections.newSetFromMap(new IdentityHashMap<>());
        for (var ofTable : changes.values()) {
            List<SinkRow> added = new ArrayList<>();
            for (List<SinkRow> ofKey : ofTable.values()) {
                List<SinkRow.Action> actions =
                        ofKey.stream().map(SinkRow::action).toList();
                dropped.addAll(ofKey.subList(0, Math.max(0, actions.lastIndexOf(SinkRow.Action.UPSERT))));
                int gained = Collections.frequency(actions, SinkRow.Action.UPSERT)
                        - Collections.frequency(actions, SinkRow.Action.DELETE);
                if (gained > 1) {
                    warnOfDuplicate(ofKey.get(0).target());
                } else if (gained == 1 && !warned.contains(ofKey.get(0).target().table())) {
                    added.add(ofKey.get(0));
                }
            }
            if (!added.isEmpty()
                    && !KeySearch.byKey(statements, added.get(0))
                            .find(added)
                            .present()
                            .isEmpty()) {
                warnOfDuplicate(added.get(0).target());
            }
        }
        return dropped.isEmpty()
                ? rows
                : rows.stream().filter(row -> !dropped.contains(row)).toList();
    }

    private void warnOfDuplicate(Target target) {
        if (warned.add(target.table())) {
            Code.MISSING_KEY.warn(
                    "A new row has replaced another with the same {} in table {}; if the query's result has both, choose a unique key.",
                    target.identity(),
                    terms.of(target.table()));
        }
    }
}
