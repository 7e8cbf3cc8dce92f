package dev.millrace.cli.command.deploy;

import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.RestCommand;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.command.WaitOptions;
import dev.millrace.cli.deploy.Deployer;
import dev.millrace.cli.deploy.StatusWatch;
import dev.millrace.connect.deploy.ApplyReport;
import dev.millrace.connect.rest.DeployResource;
import java.util.List;
import org.apache.commons.cli.Options;

/** {@code millrace rollback}: restores an earlier config or rollout. */
public final class RollbackCommand extends RestCommand {
    @Override
    public String name() {
        return "rollback";
    }

    @Override
    public String arguments() {
        return "NAME";
    }

    @Override
    public String description() {
        return "Restores the previous rollout of a pipeline, or the previous config of a connector, also after delete.";
    }

    @Override
    protected Options ownOptions() {
        return WaitOptions.addTo(new Options()
                .addOption(Command.valued(
                        "to", "REVISION", "A rollout or revision from millrace history, instead of the previous one."))
                .addOption(Command.flag(
                        "discard-state", "Let a job leave state behind that its earlier version does not use."))
                .addOption(SelectionOptions.deploymentOption())
                .addOption(Command.dryRun()));
    }

    @Override
    protected Result run(Invocation invocation, RestClient client) throws UsageException, InterruptedException {
        boolean dryRun = invocation.has("dry-run");
        StatusWatch watch = WaitOptions.watch(invocation, client);
        Integer number = invocation.number("to", 1).orElse(null);
        ApplyReport report = new Deployer(client, invocation::progress)
                .rollback(
                        SelectionOptions.historySubject(invocation, client, name()),
                        new DeployResource.Rollback(number, dryRun, invocation.has("discard-state")));
        return RolloutResult.of(report, dryRun, List.of(), watch);
    }
}
