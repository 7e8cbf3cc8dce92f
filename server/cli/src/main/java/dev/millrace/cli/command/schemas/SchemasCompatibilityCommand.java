package dev.millrace.cli.command.schemas;

import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.operations.schemas.Subjects;
import java.util.List;
import java.util.Optional;
import org.apache.commons.cli.OptionGroup;
import org.apache.commons.cli.Options;

/** {@code millrace schemas compatibility}: shows and sets a compatibility level. */
public final class SchemasCompatibilityCommand extends SchemasCommand {

    public SchemasCompatibilityCommand() {
        super(
                "schemas compatibility",
                "[SUBJECT]",
                "Shows or sets the compatibility level of a subject, or of the registry.");
    }

    @Override
    protected Options ownOptions() {
        return new Options()
                .addOptionGroup(new OptionGroup()
                        .addOption(Command.valued("set", "LEVEL", "One of " + String.join(", ", Subjects.LEVELS) + ".")
                                .oneOf(Subjects.LEVELS))
                        .addOption(Command.flag(
                                "reset", "Delete the subject's config, so that the registry's level holds.")));
    }

    @Override
    Result run(Invocation invocation, Subjects subjects) throws UsageException {
        String subject = arguments(invocation, 0, 1).stream().findFirst().orElse(null);
        Optional<String> level = invocation.value("set");
        if (level.isPresent()) {
            subjects.setCompatibility(subject, level.get());
        } else if (invocation.has("reset")) {
            subjects.resetCompatibility(invocation.requiredArgument("SUBJECT"));
        }
        Subjects.Compatibility shown = subjects.compatibility(subject);
        if (subject != null && subjects.latest(subject).isEmpty()) {
            invocation.progress("note: subject " + subject + " has no version yet");
        }
        return new Result(
                shown, List.of(shown.level() + (subject == null || shown.own() ? "" : " (the registry's level)")));
    }
}
