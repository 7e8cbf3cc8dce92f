package dev.millrace.cli.command.schemas;

import dev.millrace.cli.TextTable;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.operations.schemas.SchemaDifference;
import dev.millrace.operations.schemas.SchemaVersion;
import dev.millrace.operations.schemas.Subjects;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** {@code millrace schemas versions}: lists the versions of a subject. */
public final class SchemasVersionsCommand extends SchemasCommand {

    /** @param changes the fields that differ from the version before */
    record Row(int version, int id, String type, List<SchemaDifference.FieldChange> changes) {}

    public SchemasVersionsCommand() {
        super("schemas versions", "SUBJECT", "Lists the versions of a subject, with the fields that each one changes.");
    }

    @Override
    Result run(Invocation invocation, Subjects subjects) throws UsageException {
        String subject = invocation.requiredArgument("SUBJECT");
        List<Row> rows = new ArrayList<>();
        var table = new TextTable("version", "id", "type", "changes");
        SchemaVersion before = null;
        for (int number : subjects.versions(subject)) {
            SchemaVersion version = subjects.version(subject, number);
            var row = new Row(
                    number,
                    version.id(),
                    version.type(),
                    before == null
                            ? List.of()
                            : SchemaDifference.of(before, version).fields());
            rows.add(row);
            table.add(
                    number,
                    row.id(),
                    row.type(),
                    row.changes().stream()
                            .map(change -> SchemasDiffCommand.mark(change) + change.path())
                            .collect(Collectors.joining(" ")));
            before = version;
        }
        return new Result(rows, table.lines());
    }
}
