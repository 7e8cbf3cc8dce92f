package dev.millrace.cli.command;

import dev.millrace.cli.client.Connectors;
import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.deploy.Deployer;
import dev.millrace.connect.deploy.ApplyReport;
import java.util.List;
import org.apache.commons.cli.Options;

/** {@code millrace delete}: deletes connectors by name. */
final class DeleteCommand extends RestCommand {
    @Override
    public String name() {
        return "delete";
    }

    @Override
    public String arguments() {
        return "NAME...";
    }

    @Override
    public String description() {
        return "Deletes connectors. Their offsets and topics stay, and on Millrace rollback restores them.";
    }

    @Override
    Options ownOptions() {
        return new Options().addOption(DeployCommands.dryRunOption());
    }

    @Override
    Result run(Invocation invocation, RestClient client) throws UsageException, InterruptedException {
        if (invocation.arguments().isEmpty()) {
            throw new UsageException("no NAME given");
        }
        boolean dryRun = invocation.has("dry-run");
        ApplyReport report = new Deployer(client, invocation::progress)
                .delete(new Connectors(client).select(invocation.arguments()), dryRun);
        return RolloutResult.of(report, dryRun, List.of(), WaitOptions.watch(invocation, client));
    }
}
