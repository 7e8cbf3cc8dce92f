package dev.millrace.connector.jdbc.source.mirror;

import dev.millrace.connector.jdbc.source.config.SourceConfig;
import dev.millrace.connector.jdbc.source.config.TableRules;
import dev.millrace.connector.jdbc.source.query.Relation;
import dev.millrace.rows.Printable;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Notices the columns that an administrator has taken out of a publication. Their old values stay, since only a mask in the pipeline removes those. */
final class PublishedColumns {
    private static final String COLUMNS = "columns";
    private static final String SEPARATOR = "\n";

    private PublishedColumns() {}

    /** Stores the columns of which a table's topic may have values, and returns a warning if some of them are not published any more. */
    static Optional<Problem> follow(MirroredTable table, SourceConfig config, LogBatches offsets) {
        Map<String, String> partition = Map.of(Mirror.PARTITION, "#published:" + table.topic());
        Relation relation = table.records.planner().relation();
        TableRules rules = config.rules.forAny(
                List.of(Objects.requireNonNull(table.records.source().table())));
        List<String> left = Objects.toString(offsets.offset(partition).get(COLUMNS), "")
                .lines()
                .filter(column -> relation.restriction().withheld().contains(column)
                        && rules.settingThatMasks(column).isEmpty())
                .toList();
        Set<String> copied = new TreeSet<>(left);
        relation.columnNames().stream().filter(relation.restriction()::sends).forEach(copied::add);
        offsets.store(partition, Map.of(COLUMNS, String.join(SEPARATOR, copied)));
        return left.isEmpty()
                ? Optional.empty()
                : Optional.of(Code.LEFT_OUT.of(
                        "The publication has lost the columns {} of {}, and topics and targets keep their old values; list them under that table's key 'without' to remove those",
                        Printable.line(left.toString()),
                        table.records.subject()));
    }
}
