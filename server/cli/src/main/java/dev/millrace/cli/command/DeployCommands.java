package dev.millrace.cli.command;

import dev.millrace.cli.client.Connectors;
import dev.millrace.cli.client.RestClient;
import dev.millrace.connect.deploy.ConnectorSummary;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.server.UserError;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.cli.Option;

/** The commands that deploy and operate connectors, and the options that they share. */
final class DeployCommands {
    private DeployCommands() {}

    static List<Command> all() {
        return List.of(
                new LintCommand(),
                new DiffCommand(),
                new ApplyCommand(),
                new GetCommand(),
                new DescribeCommand(),
                new TargetStateCommand(TargetState.PAUSED),
                new TargetStateCommand(TargetState.RUNNING),
                new TargetStateCommand(TargetState.STOPPED),
                new RestartCommand(),
                new DeleteCommand(),
                new HistoryCommand(),
                new RollbackCommand(),
                new ExportCommand(),
                new OffsetsGetCommand(),
                new OffsetsSetCommand(),
                new OffsetsResetCommand(),
                new OffsetsUndoCommand());
    }

    static Option dryRunOption() {
        return Command.flag("dry-run", "Show the changes, and make none.");
    }

    /** Returns the connectors that the arguments and {@code --deployment} select; all without either. */
    static Map<String, ConnectorSummary> select(Invocation invocation, RestClient client) throws UsageException {
        Optional<String> deployment = invocation.value("deployment");
        var connectors = new Connectors(client);
        Map<String, ConnectorSummary> selected = connectors.summaries(connectors.select(invocation.arguments()));
        if (deployment.isPresent()) {
            client.requireMillrace("--deployment");
            selected.values().removeIf(summary -> !deployment.get().equals(summary.deployment()));
            if (selected.isEmpty()) {
                throw new UserError(
                        "no connector in deployment " + deployment.get() + ": millrace get lists the deployments");
            }
        }
        return selected;
    }
}
