package dev.millrace.cli.command.schemas;

import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.operations.schemas.Subjects;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.commons.cli.Options;

/** {@code millrace schemas delete}: deletes a subject or a version. */
public final class SchemasDeleteCommand extends SchemasCommand {

    record Deleted(String subject, List<Integer> versions, boolean permanent) {}

    public SchemasDeleteCommand() {
        super(
                "schemas delete",
                "SUBJECT [VERSION]",
                "Deletes a subject or one version. Records that were written with it stay readable.");
    }

    @Override
    protected Options ownOptions() {
        return new Options()
                .addOption(Command.flag(
                        "permanent", "Remove what is deleted already, so that its records can't be read."));
    }

    @Override
    Result run(Invocation invocation, Subjects subjects) throws UsageException {
        List<String> arguments = arguments(invocation, 1, 2);
        String subject = arguments.get(0);
        boolean permanent = invocation.has("permanent");
        if (arguments.size() > 1 && arguments.get(1).equals("latest")) {
            throw new UsageException("version latest would be another one in each call: give its number");
        }
        List<Integer> versions =
                subjects.delete(subject, arguments.size() > 1 ? version(arguments.get(1)) : null, permanent);
        return new Result(
                new Deleted(subject, versions, permanent),
                List.of(subject + ": deleted version" + (versions.size() == 1 ? " " : "s ")
                        + versions.stream().map(String::valueOf).collect(Collectors.joining(", "))
                        + (permanent ? " permanently" : "")));
    }
}
