package dev.millrace.cli.command.deploy;

import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.DeclarationArgument;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.RestCommand;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.command.WaitOptions;
import dev.millrace.connect.deploy.ApplyReport;
import dev.millrace.pipeline.plan.Plan;
import org.apache.commons.cli.Options;

/** {@code millrace diff}: shows the changes that {@code apply} would make. */
public final class DiffCommand extends RestCommand {
    private static final int STATUS_DIFFERENT = 3;

    public DiffCommand() {
        super("diff", "PATH", "Shows and validates the changes that apply would make." + DeclarationArgument.HELP);
    }

    @Override
    protected Options ownOptions() {
        return ApplyCommand.requestOptions()
                .addOption(Command.flag("exit-code", "End with status " + STATUS_DIFFERENT + " if there are changes."));
    }

    @Override
    protected Result run(Invocation invocation, RestClient client) throws UsageException, InterruptedException {
        Plan plan = ApplyCommand.plan(invocation, client);
        boolean recomputes = ApplyCommand.changesOnlyPrivateResults(invocation, client, plan);
        ApplyReport report = ApplyCommand.send(invocation, client, plan, true, recomputes);
        Result result = RolloutResult.of(
                report, true, plan.connectors(), WaitOptions.watch(invocation, client), null, recomputes);
        return invocation.has("exit-code") && report.differs() && !report.failed()
                ? new Result(result.json(), result.lines(), STATUS_DIFFERENT)
                : result;
    }
}
