package dev.millrace.cli.command;

import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.offsets.OffsetTarget;
import org.apache.commons.cli.Options;

/** {@code millrace offsets reset}: removes a connector's offsets. */
final class OffsetsResetCommand extends OffsetChangeCommand {
    @Override
    public String name() {
        return "offsets reset";
    }

    @Override
    public String description() {
        return "Removes the offsets of a connector, so that it starts as a new one does.";
    }

    @Override
    Options ownOptions() {
        return withChoice(super.ownOptions());
    }

    @Override
    Result run(Invocation invocation, RestClient client) throws UsageException, InterruptedException {
        return change(invocation, client, OffsetTarget.none(choice(invocation)), null);
    }
}
