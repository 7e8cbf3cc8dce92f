package dev.millrace.cli.command.deploy;

import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.client.RestException;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.RestCommand;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.command.WaitOptions;
import dev.millrace.cli.deploy.StatusWatch;
import dev.millrace.connect.deploy.ConnectorSummary;
import dev.millrace.connect.plan.TargetState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.commons.cli.Options;

/** A command that sends a request for each of several connectors, and waits for their states. */
abstract class LifecycleCommand extends RestCommand {
    /** The JSON form. */
    record Json(Set<String> accepted, Map<String, String> errors, List<StatusWatch.Observed> connectors) {}

    LifecycleCommand(String name, String description) {
        super(name, "NAME...", description);
    }

    /** Sends the request for a connector with this target state, and returns the state to wait for. */
    abstract TargetState send(Invocation invocation, RestClient client, String name, TargetState present)
            throws UsageException;

    @Override
    protected Options ownOptions() {
        return WaitOptions.addTo(new Options()
                .addOption(Command.flag("all", "All connectors, instead of names."))
                .addOption(
                        Command.valued("deployment", "NAME", "The connectors of this deployment, instead of names.")));
    }

    @Override
    protected final Result run(Invocation invocation, RestClient client) throws UsageException, InterruptedException {
        if (invocation.arguments().isEmpty() != (invocation.has("all") || invocation.has("deployment"))) {
            throw new UsageException("expected either names of connectors, --deployment or --all");
        }
        StatusWatch watch = WaitOptions.watch(invocation, client);
        Map<String, TargetState> targets = new TreeMap<>();
        Map<String, String> errors = new TreeMap<>();
        for (Map.Entry<String, ConnectorSummary> connector :
                SelectionOptions.select(invocation, client).entrySet()) {
            String name = connector.getKey();
            try {
                targets.put(
                        name,
                        send(invocation, client, name, connector.getValue().state()));
            } catch (RestException e) {
                errors.put(name, String.valueOf(e.getMessage()));
            }
        }
        List<StatusWatch.Observed> observed = List.of();
        try {
            observed = watch.await(targets);
        } catch (RestException e) {
            targets.keySet().forEach(name -> errors.put(name, "the state is unknown: " + e.getMessage()));
        }
        List<String> lines = new ArrayList<>();
        if (observed.isEmpty()) {
            targets.keySet().forEach(name -> lines.add(name + ": " + name() + " requested"));
        }
        observed.forEach(connector -> lines.addAll(connector.lines()));
        errors.forEach((name, error) -> lines.add("error: " + name + ": " + error));
        return new Result(
                new Json(targets.keySet(), errors, observed),
                lines.isEmpty() ? List.of("no connectors") : lines,
                errors.isEmpty() && observed.stream().allMatch(StatusWatch.Observed::reached) ? 0 : 1,
                observed.stream().flatMap(StatusWatch.Observed::problems).toList());
    }
}
