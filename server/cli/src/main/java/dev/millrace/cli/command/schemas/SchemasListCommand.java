package dev.millrace.cli.command.schemas;

import dev.millrace.cli.TextTable;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.operations.schemas.Subjects;
import java.util.List;

/** {@code millrace schemas list}: lists the subjects. */
public final class SchemasListCommand extends SchemasCommand {

    /** @param name {@code schemas} alone lists the subjects too */
    public SchemasListCommand(String name) {
        super(
                name,
                name.contains(" ") ? "[TEXT]" : "",
                "Lists the subjects of a schema registry, with their latest versions."
                        + (name.contains(" ") ? " TEXT is a part of the name." : ""));
    }

    /** A subject with its latest version. */
    record Row(String subject, int version, int id, String type) {}

    @Override
    Result run(Invocation invocation, Subjects subjects) throws UsageException {
        List<Row> rows = subjects.names(invocation.argument().orElse("")).stream()
                .flatMap(subject -> subjects.latest(subject).stream())
                .map(latest -> new Row(latest.subject(), latest.version(), latest.id(), latest.type()))
                .toList();
        var table = new TextTable("subject", "version", "id", "type");
        rows.forEach(row -> table.add(row.subject(), row.version(), row.id(), row.type()));
        return new Result(rows, rows.isEmpty() ? List.of("no subjects") : table.lines());
    }
}
