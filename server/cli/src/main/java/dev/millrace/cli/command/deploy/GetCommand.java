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
import dev.millrace.cli.deploy.Masking;
import dev.millrace.cli.deploy.WordedStatus;
import dev.millrace.connect.health.Trouble;
import java.util.ArrayList;
import java.util.List;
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
            List<Condition.Warning> warnings) {}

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
                        "exit-code", "End with status " + STATUS_TROUBLE + " if one is failed, retrying or stalled."));
    }

    @Override
    protected Result run(Invocation invocation, RestClient client) throws UsageException {
        var masking = new Masking(client);

        List<Row> rows = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        var table = new TextTable(List.of("name", "type", "state", "tasks", "deployment"));
        SelectionOptions.select(invocation, client).forEach((name, membership) -> {
            var worded = WordedStatus.of(client, masking.status(name), membership);
            Status status = worded.status();
            var condition = Condition.ofConnector(worded.details());
            String state = condition.state(status);
            rows.add(new Row(
                    name,
                    status.type(),
                    state,
                    membership.deployment(),
                    status.tasks(),
                    condition.trouble(),
                    condition.warnings()));
            condition.lines().forEach(line -> notes.add(name + ": " + line));
            table.add(List.of(
                    name,
                    status.type(),
                    state,
                    status.taskStates(),
                    Objects.requireNonNullElse(membership.deployment(), "")));
        });
        List<String> lines = new ArrayList<>(table.render().lines().toList());
        if (!notes.isEmpty()) {
            lines.add("");
            lines.addAll(notes);
        }
        boolean hasTrouble = rows.stream()
                .anyMatch(row -> row.trouble() != null || row.state().equals(Trouble.State.FAILED.name()));
        return new Result(
                rows,
                rows.isEmpty() ? List.of("no connectors") : lines,
                hasTrouble && invocation.has("exit-code") ? STATUS_TROUBLE : 0);
    }
}
