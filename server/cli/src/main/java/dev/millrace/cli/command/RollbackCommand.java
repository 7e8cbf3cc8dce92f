package dev.millrace.cli.command;

import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.deploy.Deployer;
import dev.millrace.cli.deploy.StatusWatch;
import dev.millrace.connect.deploy.ApplyReport;
import java.util.List;
import org.apache.commons.cli.Options;

/** {@code millrace rollback}: restores an earlier config. */
final class RollbackCommand extends RestCommand {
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
        return "Restores the previous config of a connector, or a deleted connector.";
    }

    @Override
    Options ownOptions() {
        return WaitOptions.addTo(new Options()
                .addOption(Command.valued(
                        "to", "REVISION", "A revision from millrace history, instead of the previous one."))
                .addOption(DeployCommands.dryRunOption()));
    }

    @Override
    Result run(Invocation invocation, RestClient client) throws UsageException, InterruptedException {
        boolean dryRun = invocation.has("dry-run");
        StatusWatch watch = WaitOptions.watch(invocation, client);
        ApplyReport report = new Deployer(client, invocation::progress)
                .rollback(
                        invocation.requiredArgument("NAME"),
                        invocation.number("to", 1).orElse(null),
                        dryRun);
        return RolloutResult.of(report, dryRun, List.of(), watch);
    }
}
