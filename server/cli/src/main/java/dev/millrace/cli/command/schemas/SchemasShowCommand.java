package dev.millrace.cli.command.schemas;

import dev.millrace.cli.TextTable;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.operations.schemas.SchemaVersion;
import dev.millrace.operations.schemas.Subjects;
import java.util.List;
import java.util.Objects;
import org.apache.commons.cli.Options;

/** {@code millrace schemas show}: prints a version of a subject. */
public final class SchemasShowCommand extends SchemasCommand {

    public SchemasShowCommand() {
        super("schemas show", "SUBJECT [VERSION]", "Prints a subject's latest schema, or that of a version.");
    }

    @Override
    protected Options ownOptions() {
        return new Options().addOption(Command.flag("fields", "Print a table of an Avro record's fields instead."));
    }

    @Override
    Result run(Invocation invocation, Subjects subjects) throws UsageException {
        List<String> arguments = arguments(invocation, 1, 2);
        SchemaVersion shown =
                subjects.version(arguments.get(0), version(arguments.size() > 1 ? arguments.get(1) : "latest"));
        if (!invocation.has("fields") || shown.fields().isEmpty()) {
            return new Result(shown, shown.schema().replace("\t", "  ").lines().toList());
        }
        var table = new TextTable("field", "type", "default", "doc");
        shown.fields()
                .forEach(field -> table.add(
                        field.path(),
                        (field.optional() ? "optional " : "") + field.type(),
                        Objects.toString(field.defaultValue(), ""),
                        Objects.toString(field.doc(), "")));
        return new Result(shown, table.lines());
    }
}
