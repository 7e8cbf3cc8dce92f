package dev.millrace.cli.command.dlq;

import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Prompts;
import dev.millrace.cli.command.RestCommand;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.connect.worker.answer.DeadLetter;
import dev.millrace.pipeline.Plural;
import java.util.List;
import java.util.Map;
import org.apache.commons.cli.Options;

/** Gives dead letters up. */
public final class DlqDiscardCommand extends RestCommand {

    public DlqDiscardCommand() {
        super(
                "dlq discard",
                "CONNECTOR [ID...]",
                "Settles these dead letters, or all pending ones, so that no replay delivers them.");
    }

    @Override
    protected Options ownOptions() {
        return new Options().addOption(Command.dryRun()).addOption(Prompts.yes());
    }

    @Override
    protected Result run(Invocation invocation, RestClient client) throws UsageException {
        List<String> arguments = invocation.requiredArguments("CONNECTOR");
        client.requireMillrace(name());
        boolean dryRun = invocation.has("dry-run");
        if (arguments.size() == 1 && !dryRun && !invocation.has("yes")) {
            long pending = send(client, arguments, true).discarded();
            if (pending == 0) {
                return new Result(new DeadLetter.Discard(0, 0), List.of("0 discarded"));
            }
            Prompts.confirm(invocation, List.of(), "discard " + Plural.of(pending, "pending letter"));
        }
        DeadLetter.Discard discard = send(client, arguments, dryRun);
        return new Result(
                discard,
                List.of(discard.discarded()
                        + (dryRun ? " would be discarded" : " discarded")
                        + (discard.remaining() == 0 ? "" : ", " + discard.remaining() + " left for the next discard")));
    }

    private static DeadLetter.Discard send(RestClient client, List<String> arguments, boolean dryRun) {
        String path = RestClient.path("connectors", arguments.get(0), "dead-letters", "discard") + "?dryRun=" + dryRun;
        return RestClient.as(
                client.send("POST", path, Map.of("ids", arguments.subList(1, arguments.size()))),
                DeadLetter.Discard.class);
    }
}
