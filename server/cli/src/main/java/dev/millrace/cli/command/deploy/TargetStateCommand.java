package dev.millrace.cli.command.deploy;

import dev.millrace.cli.client.Connectors;
import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.command.Invocation;
import dev.millrace.connect.plan.TargetState;

/** {@code millrace pause}, {@code resume} and {@code stop}. */
public final class TargetStateCommand extends LifecycleCommand {
    private final TargetState target;

    public TargetStateCommand(TargetState target) {
        super(Connectors.verb(target), describe(target));
        this.target = target;
    }

    private static String describe(TargetState target) {
        return switch (target) {
            case PAUSED ->
                "Pauses connectors or whole pipelines. Their tasks keep their connections, and move no records.";
            case RUNNING -> "Resumes paused or stopped connectors, or whole pipelines.";
            case STOPPED -> "Stops connectors or whole pipelines, and ends their tasks. Configs and offsets stay.";
        };
    }

    @Override
    TargetState send(Invocation invocation, RestClient client, String name, TargetState present) {
        new Connectors(client).setTarget(name, target);
        return target;
    }
}
