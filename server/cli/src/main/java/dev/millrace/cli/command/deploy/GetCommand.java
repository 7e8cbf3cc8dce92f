package dev.millrace.cli.command.deploy;

import dev.millrace.cli.TextTable;
import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.client.Status;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.RestCommand;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.deploy.Masking;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.commons.cli.Options;
import org.jspecify.annotations.Nullable;

/** {@code millrace get}: lists connectors. */
public final class GetCommand extends RestCommand {
    /** The JSON form of a connector. */
    record Row(
            String name,
            String type,
            String state,
            @Nullable String deployment,
            List<Status.Part> tasks) {}

    @Override
    public String name() {
        return "get";
    }

    @Override
    public String arguments() {
        return "[NAME]...";
    }

    @Override
    public String description() {
        return "Lists these connectors, the parts of these pipelines, or all, with their states.";
    }

    @Override
    protected Options ownOptions() {
        return new Options()
                .addOption(Command.valued("deployment", "NAME", "List only the connectors of this deployment."));
    }

    @Override
    protected Result run(Invocation invocation, RestClient client) throws UsageException {
        var masking = new Masking(client);
        List<Row> rows = new ArrayList<>();
        var table = new TextTable(List.of("name", "type", "state", "tasks", "deployment"));
        SelectionOptions.select(invocation, client).forEach((name, membership) -> {
            Status status = masking.status(name);
            rows.add(new Row(name, status.type(), status.connector().state(), membership.deployment(), status.tasks()));
            table.add(List.of(
                    name,
                    status.type(),
                    status.connector().state(),
                    status.taskStates(),
                    Objects.requireNonNullElse(membership.deployment(), "")));
        });
        return new Result(
                rows,
                rows.isEmpty()
                        ? List.of("no connectors")
                        : table.render().lines().toList());
    }
}
