package dev.millrace.cli.command.secure;

import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.ResultCommand;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.secure.SecureFolder;
import dev.millrace.server.UserError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;

/** The shared part of the {@code millrace secure} commands. They work on files, and reach no server. */
abstract class SecureCommand extends ResultCommand {

    private static final String FOLDER = "secure";

    /** The JSON result of a command that writes files. */
    record Written(List<String> files) {}

    SecureCommand(String name, String arguments, String description) {
        super(name, arguments, description);
    }

    abstract Result run(Invocation invocation, SecureFolder folder) throws UsageException, IOException;

    @Override
    protected Options ownOptions() {
        return new Options().addOption(daysOption());
    }

    @Override
    public final Options options() {
        return super.options()
                .addOption(
                        Command.valued("folder", "FOLDER", "The folder of the authority. Default: ./" + FOLDER + "."));
    }

    @Override
    protected final Result run(Invocation invocation) throws UsageException {
        Path path = invocation.path(invocation.value("folder").orElse(FOLDER));
        try {
            return run(invocation, new SecureFolder(path));
        } catch (IOException e) {
            throw new UserError(
                    path + " can't be used (" + e.getClass().getSimpleName() + ": " + e.getMessage()
                            + "): correct it, or name another folder with --folder",
                    e);
        }
    }

    static Option daysOption() {
        return Command.valued(
                "days", "NUMBER", "The validity of new certificates. Default: " + SecureFolder.DAYS + ".");
    }

    static int days(Invocation invocation) throws UsageException {
        return invocation.number("days", 1).orElse(SecureFolder.DAYS);
    }

    /** Returns a result that lists files, followed by the user's next step. */
    static Result written(List<Path> files, String... next) {
        List<String> names = files.stream().map(Path::toString).toList();
        List<String> lines = new ArrayList<>();
        names.forEach(name -> lines.add("wrote " + name));
        lines.addAll(List.of(next));
        return new Result(new Written(names), lines);
    }
}
