package dev.millrace.cli.command.offsets;

import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import org.apache.commons.cli.Options;

/** {@code millrace offsets undo}: restores the offsets before a change. */
public final class OffsetsUndoCommand extends OffsetChangeCommand {

    public OffsetsUndoCommand() {
        super("offsets undo", "Restores the offsets that a connector had before the last set, reset or undo.");
    }

    @Override
    protected Options ownOptions() {
        return super.ownOptions()
                .addOption(Command.valued(
                        "change", "NUMBER", "An offset change from millrace history, instead of the last one."));
    }

    @Override
    protected Result run(Invocation invocation, RestClient client) throws UsageException, InterruptedException {
        Integer number = invocation.number("change", 1).orElse(null);
        client.requireMillrace(name());
        return change(invocation, client, connector -> connector.before(number));
    }
}
