package dev.millrace.cli.command.schemas;

import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.operations.schemas.SchemaVersion;
import dev.millrace.operations.schemas.Subjects;
import dev.millrace.pipeline.declaration.TextFile;
import dev.millrace.schemas.client.StoredSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.commons.cli.Options;

/** {@code millrace schemas register}: adds a version to a subject. */
public final class SchemasRegisterCommand extends SchemasCommand {

    /** The result of a dry run. */
    record Checked(boolean compatible, List<String> conflicts) {}

    public SchemasRegisterCommand() {
        super(
                "schemas register",
                "SUBJECT FILE",
                "Adds the schema in a file to a subject, unless the subject has it. The file - is standard input.");
    }

    @Override
    protected Options ownOptions() {
        return new Options()
                .addOption(Command.flag(
                        "dry-run", "Only check the compatibility. The status is 1 if the subject would refuse it."))
                .addOption(Command.repeated(
                        "reference", "TYPE=SUBJECT:VERSION", "A type, import or $ref that another subject defines."))
                .addOption(Command.choice(
                        "type",
                        "TYPE",
                        List.of("avro", "json", "protobuf"),
                        "Default: protobuf for a file that ends in .proto, else avro."));
    }

    @Override
    Result run(Invocation invocation, Subjects subjects) throws UsageException {
        List<String> arguments = arguments(invocation, 2, 2);
        String subject = arguments.get(0);
        var candidate = new Subjects.Candidate(
                invocation
                        .value("type")
                        .orElse(arguments.get(1).endsWith(".proto") ? "protobuf" : StoredSchema.AVRO)
                        .toUpperCase(Locale.ROOT),
                TextFile.read(invocation.path(arguments.get(1).equals("-") ? "/dev/stdin" : arguments.get(1))),
                references(invocation));
        if (invocation.has("dry-run")) {
            List<String> conflicts = subjects.conflicts(subject, candidate);
            List<String> lines =
                    new ArrayList<>(List.of(subject + (conflicts.isEmpty() ? " accepts" : " refuses") + " the schema"));
            conflicts.forEach(conflict -> lines.add("  " + conflict));
            return new Result(new Checked(conflicts.isEmpty(), conflicts), lines, conflicts.isEmpty() ? 0 : 1);
        }
        Subjects.Registered done = subjects.register(subject, candidate);
        return new Result(
                done,
                List.of(subject + (done.created() ? ": registered as" : ": unchanged, it is") + " version "
                        + done.version() + " with id " + done.id()));
    }

    private static List<SchemaVersion.Reference> references(Invocation invocation) throws UsageException {
        List<SchemaVersion.Reference> references = new ArrayList<>();
        for (Map.Entry<String, String> given :
                invocation.assignments("reference").entrySet()) {
            String target = given.getValue();
            if (!target.matches(".+:[1-9]\\d{0,8}")) {
                throw new UsageException(
                        "--reference " + given.getKey() + "=" + target + ": expected TYPE=SUBJECT:VERSION");
            }
            int colon = target.lastIndexOf(':');
            references.add(new SchemaVersion.Reference(
                    given.getKey(), target.substring(0, colon), version(target.substring(colon + 1))));
        }
        return references;
    }
}
