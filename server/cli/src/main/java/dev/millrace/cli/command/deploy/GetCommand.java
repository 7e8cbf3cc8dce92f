package dev.millrace.cli.command.deploy;

import dev.millrace.cli.TextTable;
import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.client.Status;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.RestCommand;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.deploy.Condition;
import dev.millrace.cli.deploy.DeploymentDescription;
import dev.millrace.cli.deploy.TableVerdicts;
import dev.millrace.connect.deploy.ConnectorSummary;
import dev.millrace.connect.health.Trouble;
import dev.millrace.pipeline.verdict.TableVerdict;
import dev.millrace.rows.contract.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.commons.cli.Options;
import org.jspecify.annotations.Nullable;

/** {@code millrace get}: lists connectors. */
public final class GetCommand extends RestCommand {
    private static final int STATUS_TROUBLE = 3;

    /** The JSON form of a connector. */
    record Row(
            String name,
            String type,
            String state,
            @Nullable String deployment,
            List<Status.Part> tasks,
            @Nullable Trouble trouble,
            List<Condition.Warning> warnings,
            List<Problem> problems,
            List<TableVerdict> tables) {}

    public GetCommand() {
        super(
                "get",
                "[NAME]...",
                "Lists these connectors, the parts of these pipelines, or all, with their states, troubles and warnings.");
    }

    @Override
    protected Options ownOptions() {
        return new Options()
                .addOption(Command.valued("deployment", "NAME", "List only the connectors of this deployment."))
                .addOption(Command.flag(
                        "exit-code",
                        "End with status " + STATUS_TROUBLE
                                + " if one is failed, retrying or stalled, or one of their tables is in trouble."));
    }

    @Override
    protected Result run(Invocation invocation, RestClient client) throws UsageException {
        Map<String, ConnectorSummary> selected = SelectionOptions.select(invocation, client);
        List<DeploymentDescription.Part> parts = DeploymentDescription.read(client, selected);

        var verdicts = TableVerdicts.read(client, selected.keySet());
        List<Row> rows = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        var table = new TextTable("name", "type", "state", "tasks", "deployment");
        for (DeploymentDescription.Part part : parts) {
            String name = part.name();
            String deployment = Objects.requireNonNull(selected.get(name)).deployment();
            rows.add(new Row(
                    name,
                    part.type(),
                    part.state(),
                    deployment,
                    part.status().tasks(),
                    part.trouble(),
                    part.warnings(),
                    part.problems(),
                    verdicts.of(name)));
            new Condition(part.trouble(), part.warnings()).lines().forEach(line -> notes.add(name + ": " + line));
            table.add(name, part.type(), part.state(), part.status().taskStates(), Objects.toString(deployment, ""));
        }
        notes.addAll(verdicts.troubles());
        List<String> lines = new ArrayList<>(table.lines());
        if (!notes.isEmpty()) {
            lines.add("");
            lines.addAll(notes);
        }
        boolean hasTrouble = verdicts.hasTrouble() || parts.stream().anyMatch(DeploymentDescription.Part::hasTrouble);
        return new Result(
                rows,
                rows.isEmpty() ? List.of("no connectors") : lines,
                hasTrouble && invocation.has("exit-code") ? STATUS_TROUBLE : 0,
                parts.stream().flatMap(part -> part.problems().stream()).toList());
    }
}
