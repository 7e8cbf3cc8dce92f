package dev.millrace.cli.command.offsets;

import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.RestCommand;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.command.WaitOptions;
import dev.millrace.cli.offsets.OffsetClient;
import dev.millrace.cli.offsets.OffsetText;
import dev.millrace.operations.offsets.Positions;
import java.util.Map;

/** {@code millrace offsets get}: shows committed offsets. */
public final class OffsetsGetCommand extends RestCommand {

    public OffsetsGetCommand() {
        super("offsets get", "NAME", "Shows the committed offsets of a connector, and the lag of a sink or job.");
    }

    @Override
    protected Result run(Invocation invocation, RestClient client) throws UsageException {
        Positions positions =
                new OffsetClient(WaitOptions.watch(invocation, client), invocation.requiredArgument("NAME")).read(null);
        return new Result(Map.of("offsets", positions.rows()), OffsetText.of(positions));
    }
}
