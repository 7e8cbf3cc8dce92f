package dev.millrace.cli.command.operate;

import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.RestCommand;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.pipeline.operate.OperationRequest.Action;
import java.util.Locale;
import org.apache.commons.cli.Options;

/** {@code millrace verify}, {@code reload} and {@code recompute}. They are named by words, so that the list of commands loads no operation's class. */
public final class OperationCommand extends RestCommand {

    private OperationCommand(String name, String description) {
        super(
                name,
                "NAME [PART]",
                description
                        + " NAME is a deployed pipeline or one of its parts. For the data of a run, NAME is the pipeline's file or folder,"
                        + " such as ./shop, and PART is a name in that file.");
    }

    public static Command verify() {
        return new OperationCommand(
                "verify",
                "Reads sources and targets again, and lists the missing, extra and different rows. The status is 0 only if there are none.");
    }

    public static Command reload() {
        return new OperationCommand("reload", "Reads a source, or some of its tables, again.");
    }

    public static Command recompute() {
        return new OperationCommand(
                "recompute", "Clears a job's state, and computes its result from the beginning of its input.");
    }

    @Override
    protected Options ownOptions() {
        var options = new Options();
        if (!name().equals("recompute")) {
            options.addOption(Command.repeated("table", "NAME", "Only this table. Default: all."));
        }
        if (name().equals("verify")) {
            options.addOption(Command.flag("repair", "Mend the differences in the targets."));
        }
        options.addOption(
                Command.valued("deployment", "NAME", "This deployed pipeline, also if a connector has its name."));
        return options.addOption(Command.dryRun()).addOptions(OperationSubject.options());
    }

    @Override
    protected Result run(Invocation invocation, RestClient client) throws UsageException, InterruptedException {
        return OperationSubject.run(
                invocation,
                client,
                invocation.has("repair") ? Action.REPAIR : Action.valueOf(name().toUpperCase(Locale.ROOT)));
    }
}
