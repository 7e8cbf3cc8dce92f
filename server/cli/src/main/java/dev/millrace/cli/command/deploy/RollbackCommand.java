package dev.millrace.cli.command.deploy;

import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Prompts;
import dev.millrace.cli.command.RestCommand;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.command.WaitOptions;
import dev.millrace.cli.deploy.Deployer;
import dev.millrace.cli.deploy.HistorySubject;
import dev.millrace.cli.deploy.StatusWatch;
import dev.millrace.connect.deploy.ApplyReport;
import dev.millrace.connect.deploy.Change;
import dev.millrace.connect.rest.DeployResource;
import dev.millrace.pipeline.sql.SqlJob;
import dev.millrace.sql.plan.Table;
import java.util.List;
import org.apache.commons.cli.Options;
import org.jspecify.annotations.Nullable;

/** {@code millrace rollback}: restores an earlier config or rollout. */
public final class RollbackCommand extends RestCommand {

    public RollbackCommand() {
        super(
                "rollback",
                "NAME",
                "Restores the previous rollout of a pipeline, or the previous config of a connector, also after delete.");
    }

    @Override
    protected Options ownOptions() {
        return WaitOptions.addTo(new Options()
                .addOption(Command.valued(
                        "to", "REVISION", "A rollout or revision from millrace history, instead of the previous one."))
                .addOption(Command.flag(
                        "discard-state", "Let a job leave state behind that its earlier version does not use."))
                .addOption(Recomputing.option())
                .addOption(Prompts.yes())
                .addOption(SelectionOptions.deploymentOption())
                .addOption(Command.dryRun()));
    }

    @Override
    protected Result run(Invocation invocation, RestClient client) throws UsageException, InterruptedException {
        boolean dryRun = invocation.has("dry-run");
        StatusWatch watch = WaitOptions.watch(invocation, client);
        Integer number = invocation.number("to", 1).orElse(null);
        HistorySubject subject = SelectionOptions.historySubject(invocation, client, name());
        var rollout = new OfHistory(invocation, new Deployer(client, invocation::progress), subject, number);
        return invocation.has("recompute")
                ? new Recomputing(subject.name(), List.of(), rollout).run(invocation, client, watch)
                : RolloutResult.of(rollout.send(dryRun), dryRun, List.of(), watch);
    }

    private record OfHistory(
            Invocation invocation,
            Deployer deployer,
            HistorySubject subject,
            @Nullable Integer number) implements Recomputing.Rollout {
        @Override
        public ApplyReport send(boolean dryRun) {
            return deployer.rollback(
                    subject,
                    new DeployResource.Rollback(
                            number, dryRun, invocation.has("discard-state"), invocation.has("recompute")));
        }

        /** Only the config of a query tells them. */
        @Override
        public List<String> inputs(Change job) {
            return job.settings().stream()
                    .filter(setting -> setting.name().equals(SqlJob.PLAN_SETTING))
                    .flatMap(setting -> SqlJob.tablesIn(setting.after()).stream())
                    .map(Table::topic)
                    .toList();
        }

        @Override
        public List<String> outputs() {
            return List.of();
        }
    }
}
