package dev.millrace.cli.command.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.cli.TextTable;
import dev.millrace.cli.client.OperationClient;
import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.RestCommand;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.deploy.DeploymentDescription;
import dev.millrace.cli.deploy.Description;
import dev.millrace.cli.deploy.Selection;
import dev.millrace.cli.progress.Figures;
import dev.millrace.connect.worker.answer.StatusDetails;
import dev.millrace.pipeline.job.StoresResource.Store;
import dev.millrace.rows.Printable;
import dev.millrace.rows.contract.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.commons.cli.Options;

/** {@code millrace describe}: shows one connector in detail, or the parts of a deployment. */
public final class DescribeCommand extends RestCommand {
    private static final int VIEWS_MAX = 3;

    public DescribeCommand() {
        super(
                "describe",
                "NAME",
                "Shows the state, progress and failures of a pipeline's parts, or of a connector's tasks with its config.");
    }

    @Override
    protected Options ownOptions() {
        return new Options()
                .addOption(SelectionOptions.deploymentOption())
                .addOption(Command.flag("trace", "Show the whole stack trace of each failure."));
    }

    @Override
    protected Result run(Invocation invocation, RestClient client) throws UsageException {
        Optional<String> deployment = SelectionOptions.deployment(invocation);
        if (deployment.isEmpty()) {
            deployment = Selection.of(client, List.of(invocation.requiredArgument("NAME"))).deployments().stream()
                    .findFirst();
        }
        if (deployment.isPresent()) {
            DeploymentDescription parts = DeploymentDescription.read(client, deployment.get());
            return withNotes(
                    client,
                    deployment.get(),
                    parts,
                    parts.lines(invocation.has("trace")),
                    parts.parts().stream().flatMap(part -> part.problems().stream()));
        }
        Description description = Description.read(client, invocation.requiredArgument("NAME"));
        return withNotes(
                client,
                description.name(),
                description,
                description.lines(invocation.has("trace")),
                Stream.ofNullable(description.details()).flatMap(StatusDetails::problems));
    }

    private static Result withNotes(
            RestClient client, String name, Object description, List<String> text, Stream<Problem> problems) {
        ObjectMapper mapper = new ObjectMapper();
        ObjectNode json = mapper.valueToTree(description);
        List<String> lines = new ArrayList<>(text);
        JsonNode stores =
                client.find("/deploy/stores?name=" + RestClient.encode(name)).orElse(json.arrayNode());
        if (!stores.isEmpty()) {
            json.set("stores", stores);
            var table = new TextTable("largest stores", "size", "for");
            for (Store store : RestClient.as(stores, Store[].class)) {
                table.add(
                        store.topic(),
                        Figures.bytes(store.bytes()),
                        Printable.list(new TreeSet<>(store.outputs()), VIEWS_MAX));
            }
            lines.add("");
            lines.addAll(table.lines());
        }
        new OperationClient(client).lastVerification(name).ifPresent(last -> {
            json.set("verification", mapper.valueToTree(last));
            lines.add("");
            lines.addAll(last.lines());
        });
        client.find(RestClient.path("deploy", "deployments", name, "notify"))
                .map(hook -> hook.path("warning").textValue())
                .ifPresent(warning -> {
                    json.put("notifyWarning", warning);
                    lines.addAll(List.of("", "warning: " + warning));
                });
        return new Result(json, lines, 0, problems.toList());
    }
}
