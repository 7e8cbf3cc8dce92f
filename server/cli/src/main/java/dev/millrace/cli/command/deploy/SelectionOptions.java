package dev.millrace.cli.command.deploy;

import dev.millrace.cli.client.Connectors;
import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.deploy.HistorySubject;
import dev.millrace.cli.deploy.Selection;
import dev.millrace.connect.deploy.ConnectorSummary;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.cli.Option;

/** The arguments and options by which a command selects connectors or a deployment. */
final class SelectionOptions {
    private SelectionOptions() {}

    /** Returns the option by which a command takes a deployment, whatever connectors have its name. */
    static Option deploymentOption() {
        return Command.valued("deployment", "NAME", "A whole pipeline or other deployment, instead of a name.");
    }

    /** Returns the connectors that the arguments and {@code --deployment} select; all without either. */
    static Map<String, ConnectorSummary> select(Invocation invocation, RestClient client) throws UsageException {
        Optional<String> deployment = invocation.value("deployment");
        var connectors = new Connectors(client);
        Map<String, ConnectorSummary> selected = invocation.arguments().isEmpty()
                ? connectors.summaries(connectors.names())
                : Selection.of(client, invocation.arguments()).parts(client);
        if (deployment.isPresent()) {
            client.requireMillrace("--deployment");
            selected.values().removeIf(summary -> !deployment.get().equals(summary.deployment()));
            if (selected.isEmpty()) {
                throw Selection.noParts(deployment.get());
            }
        }
        return selected;
    }

    /** Returns the value of {@code --deployment}, which stands in place of the arguments. */
    static Optional<String> deployment(Invocation invocation) throws UsageException {
        Optional<String> deployment = invocation.value("deployment");
        if (deployment.isPresent() && !invocation.arguments().isEmpty()) {
            throw new UsageException("expected either a NAME or --deployment");
        }
        return deployment;
    }

    /** Returns the connector or deployment of a command that needs the history. */
    static HistorySubject historySubject(Invocation invocation, RestClient client, String command)
            throws UsageException {
        Optional<String> deployment = deployment(invocation);
        String name = deployment.isPresent() ? deployment.get() : invocation.requiredArgument("NAME");
        client.requireMillrace(command);
        return deployment.isPresent() ? new HistorySubject(name, true) : HistorySubject.of(client, name);
    }
}
