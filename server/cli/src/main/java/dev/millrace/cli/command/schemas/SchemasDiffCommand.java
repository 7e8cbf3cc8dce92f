package dev.millrace.cli.command.schemas;

import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.operations.schemas.SchemaDifference;
import dev.millrace.operations.schemas.Subjects;
import dev.millrace.schemas.client.Registry;
import dev.millrace.server.UserError;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code millrace schemas diff}: compares two versions of a subject. */
public final class SchemasDiffCommand extends SchemasCommand {

    public SchemasDiffCommand() {
        super("schemas diff", "SUBJECT [FROM [TO]]", "Compares two versions of a subject, by default the last two.");
    }

    @Override
    Result run(Invocation invocation, Subjects subjects) throws UsageException {
        List<String> arguments = arguments(invocation, 1, 3);
        String subject = arguments.get(0);
        int from = arguments.size() > 1 ? version(arguments.get(1)) : beforeLatest(subjects, subject);
        int to = arguments.size() > 2 ? version(arguments.get(2)) : Registry.LATEST;
        var difference = SchemaDifference.of(subjects.version(subject, from), subjects.version(subject, to));
        List<String> lines =
                new ArrayList<>(List.of(subject + ": version " + difference.from() + " to " + difference.to()));
        for (SchemaDifference.FieldChange change : difference.fields()) {
            lines.add("  " + mark(change) + " " + change.path() + ": "
                    + Stream.of(change.before(), change.after())
                            .filter(Objects::nonNull)
                            .collect(Collectors.joining(" -> ")));
        }
        lines.add("");
        difference
                .lines()
                .forEach(line -> lines.add(line.mark() + " " + line.text().replace("\t", "  ")));
        return new Result(difference, lines);
    }

    static String mark(SchemaDifference.FieldChange change) {
        if (change.before() == null) {
            return "+";
        }
        return change.after() == null ? "-" : "~";
    }

    private static int beforeLatest(Subjects subjects, String subject) {
        List<Integer> versions = subjects.versions(subject);
        if (versions.size() < 2) {
            throw new UserError("subject " + subject + " has only one version: millrace schemas show prints it");
        }
        return versions.get(versions.size() - 2);
    }
}
