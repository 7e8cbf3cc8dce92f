package dev.millrace.cli.command.pipeline;

import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.starter.Column;
import dev.millrace.rows.contract.Table;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.connect.errors.ConnectException;

/** Gets the descriptions of a source's tables for a command that also works without them. */
final class DescribedTables {

    private DescribedTables() {}

    /** Returns the descriptions; none, with a note, if the source can't be read. */
    static List<Table> of(String source, PartSample part, Invocation invocation) {
        try {
            return part.tables();
        } catch (ConnectException e) {
            invocation.progress("note: the columns of " + source + " are not known: " + e.getMessage());
            return List.of();
        }
    }

    /** Returns the columns of each topic. */
    static List<String> lines(List<Table> tables) {
        List<String> lines = new ArrayList<>();
        for (Table table : tables) {
            lines.add("topic " + table.topic());
            Column.lines(Column.allOf(table.record().valueSchema())).forEach(line -> lines.add("  " + line));
        }
        return lines;
    }
}
