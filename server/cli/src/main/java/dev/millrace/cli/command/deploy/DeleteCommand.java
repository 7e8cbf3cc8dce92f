package dev.millrace.cli.command.deploy;

import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.RestCommand;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.command.WaitOptions;
import dev.millrace.cli.command.operate.OperationSubject;
import dev.millrace.cli.deploy.Deployer;
import dev.millrace.cli.deploy.Selection;
import dev.millrace.connect.deploy.ApplyReport;
import dev.millrace.pipeline.operate.OperationRequest;
import java.util.List;
import java.util.Optional;
import org.apache.commons.cli.Options;

/** {@code millrace delete}: deletes connectors and whole deployments. */
public final class DeleteCommand extends RestCommand {

    public DeleteCommand() {
        super(
                "delete",
                "NAME...",
                "Deletes connectors, or whole pipelines. Their offsets and topics stay, and on Millrace rollback restores them. A mirror's replication slot is dropped. With --purge, the data of one pipeline or part goes too.");
    }

    @Override
    protected Options ownOptions() {
        return OperationSubject.options()
                .addOption(
                        Command.flag(
                                "purge",
                                "Also delete its topics, groups, offsets, schemas and local state, unless others use them. Targets stay."))
                .addOption(SelectionOptions.deploymentOption())
                .addOption(Command.dryRun());
    }

    @Override
    protected Result run(Invocation invocation, RestClient client) throws UsageException, InterruptedException {
        if (invocation.has("purge")) {
            return OperationSubject.run(invocation, client, OperationRequest.Action.PURGE);
        }
        for (String option : OperationSubject.OF_RUN) {
            if (invocation.has(option)) {
                throw new UsageException("--" + option + " is for the data of a run: add --purge, or leave it out");
            }
        }
        Optional<String> deployment = SelectionOptions.deployment(invocation);
        if (invocation.arguments().isEmpty() && deployment.isEmpty()) {
            throw new UsageException("no NAME given");
        }
        boolean dryRun = invocation.has("dry-run");
        Selection selection = deployment.isPresent()
                ? Selection.ofDeployment(client, deployment.get())
                : Selection.of(client, invocation.arguments());
        ApplyReport report = new Deployer(client, invocation::progress).delete(selection, dryRun);
        return RolloutResult.of(report, dryRun, List.of(), WaitOptions.watch(invocation, client));
    }
}
