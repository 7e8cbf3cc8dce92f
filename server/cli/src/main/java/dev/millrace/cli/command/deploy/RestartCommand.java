package dev.millrace.cli.command.deploy;

import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.UsageException;
import dev.millrace.connect.plan.TargetState;
import org.apache.commons.cli.OptionGroup;
import org.apache.commons.cli.Options;

/** {@code millrace restart}: restarts connectors with their tasks. */
public final class RestartCommand extends LifecycleCommand {

    public RestartCommand() {
        super("restart", "Restarts connectors or whole pipelines with their tasks.");
    }

    @Override
    protected Options ownOptions() {
        return super.ownOptions()
                .addOptionGroup(new OptionGroup()
                        .addOption(Command.flag("only-failed", "Restart only failed connectors and tasks."))
                        .addOption(Command.valued("task", "NUMBER", "Restart only this task.")));
    }

    @Override
    TargetState send(Invocation invocation, RestClient client, String name, TargetState present) throws UsageException {
        String route = invocation
                .number("task", 0)
                .map(task -> "/tasks/" + task + "/restart")
                .orElse("/restart?includeTasks=true&onlyFailed=" + invocation.has("only-failed"));
        client.send("POST", RestClient.path("connectors", name) + route, null);
        return present;
    }
}
