package dev.millrace.cli.command.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.RestCommand;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.deploy.HistorySubject;
import dev.millrace.cli.deploy.HistoryText;
import dev.millrace.connect.deploy.history.ConnectorHistory;
import dev.millrace.connect.deploy.history.DeploymentHistory;
import org.apache.commons.cli.Options;

/** {@code millrace history}: lists the revisions and saved offsets of a connector, or the rollouts of a deployment. */
public final class HistoryCommand extends RestCommand {

    public HistoryCommand() {
        super(
                "history",
                "NAME",
                "Lists the rollouts of a pipeline, or the revisions and offset changes of a connector.");
    }

    @Override
    protected Options ownOptions() {
        return new Options().addOption(SelectionOptions.deploymentOption());
    }

    @Override
    protected Result run(Invocation invocation, RestClient client) throws UsageException {
        HistorySubject subject = SelectionOptions.historySubject(invocation, client, name());
        JsonNode answer = client.get(subject.path("history"));
        return new Result(
                answer,
                subject.isDeployment()
                        ? HistoryText.of(RestClient.as(answer, DeploymentHistory.class))
                        : HistoryText.of(RestClient.as(answer, ConnectorHistory.class)));
    }
}
