package dev.millrace.connector.jdbc.source.table;

import dev.millrace.connector.jdbc.source.config.ScanPlan;
import dev.millrace.connector.jdbc.source.query.KeysetQueries;
import dev.millrace.connector.jdbc.source.query.Relations;
import dev.millrace.connector.jdbc.source.scan.Position;
import dev.millrace.connector.jdbc.source.scan.Range;
import dev.millrace.rows.Printable;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Term;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The columns that a followed table has gained and lost since its offset. A default or a new name gives old rows a value, and
 * moves no cursor.
 */
record ColumnChange(Term table, List<String> added, List<String> removed) {

    private static final Logger LOG = LoggerFactory.getLogger(ColumnChange.class);

    /** @param before empty if the offset does not tell them */
    static ColumnChange between(Term table, List<String> before, List<String> after) {
        return new ColumnChange(table, before.isEmpty() ? List.of() : without(after, before), without(before, after));
    }

    private static List<String> without(List<String> names, List<String> others) {
        return names.stream().filter(name -> !others.contains(name)).toList();
    }

    /**
     * Returns where a scan goes on: at its beginning if rows that it has sent have values in the new columns.
     *
     * @param mayRepeat whether rows may be sent again; if not, a warning names the columns
     */
    Position resume(Position stored, ScanPlan plan, KeysetQueries queries, Relations relations, boolean mayRepeat) {
        if (added.isEmpty() || !hasUnsentValues(stored, plan, queries, relations)) {
            return stored;
        }
        String columns = Printable.line(added.toString());
        if (!mayRepeat) {
            Code.INCOMPLETE_TARGET.warn(
                    "The rows of {} that were read before lack their values of the new columns {}; for these, empty its"
                            + " targets and {start-again}",
                    table,
                    columns);
            return stored;
        }
        if (removed.isEmpty()) {
            LOG.info("Reading {} again for its new columns {}", table, columns);
        } else {
            Code.INCOMPLETE_TARGET.warn(
                    "The columns {} of {} are gone, and it is read again for the new columns {}; drop the former in its"
                            + " targets, where they keep outdated values",
                    Printable.line(removed.toString()),
                    table,
                    columns);
        }
        return Position.after(plan.initial());
    }

    private boolean hasUnsentValues(Position stored, ScanPlan plan, KeysetQueries queries, Relations relations) {
        if (stored.key().isEmpty() && stored.completedAtMs() == null) {
            return false;
        }
        String filter = added.stream()
                .map(column -> relations.sql(column) + " IS NOT NULL")
                .collect(
                        Collectors.joining(" OR ", Objects.requireNonNullElse(plan.filter(), "1 = 1") + " AND (", ")"));
        return relations.hasRow(
                new KeysetQueries(queries.relation(), filter, queries.key(), queries.dialect()),
                new Range(plan.initial(), stored.key(), true));
    }
}
