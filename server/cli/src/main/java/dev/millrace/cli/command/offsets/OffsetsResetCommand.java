package dev.millrace.cli.command.offsets;

import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.operations.offsets.OffsetTarget;
import org.apache.commons.cli.Options;

/** {@code millrace offsets reset}: removes a connector's offsets. */
public final class OffsetsResetCommand extends OffsetChangeCommand {

    public OffsetsResetCommand() {
        super("offsets reset", "Removes the offsets of a connector, so that it starts as a new one does.");
    }

    @Override
    protected Options ownOptions() {
        return withChoice(super.ownOptions());
    }

    @Override
    protected Result run(Invocation invocation, RestClient client) throws UsageException, InterruptedException {
        OffsetTarget target = OffsetTarget.none(choice(invocation));
        return change(invocation, client, connector -> target);
    }
}
