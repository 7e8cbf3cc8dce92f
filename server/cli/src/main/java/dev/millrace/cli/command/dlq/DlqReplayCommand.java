package dev.millrace.cli.command.dlq;

import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.RestCommand;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.connect.worker.answer.DeadLetter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.cli.Options;

/** Replays dead letters. */
public final class DlqReplayCommand extends RestCommand {

    public DlqReplayCommand() {
        super(
                "dlq replay",
                "CONNECTOR [ID...]",
                "Delivers a connector's pending dead letters again, each once, and skips outdated ones.");
    }

    @Override
    protected Options ownOptions() {
        return new Options().addOption(Command.valued("limit", "N", "Replays the first N letters. Default: 100000."));
    }

    @Override
    protected Result run(Invocation invocation, RestClient client) throws UsageException {
        List<String> arguments = invocation.requiredArguments("CONNECTOR");
        Map<String, Object> selection = new HashMap<>(Map.of("ids", arguments.subList(1, arguments.size())));
        invocation.number("limit", 1).ifPresent(limit -> selection.put("limit", limit));
        client.requireMillrace(name());
        invocation.progress("Reading the dead letters of " + arguments.get(0));
        DeadLetter.Replay replay = RestClient.as(
                client.send(
                        "POST", RestClient.path("connectors", arguments.get(0), "dead-letters", "replay"), selection),
                DeadLetter.Replay.class);
        if (replay.replayed() > 0) {
            invocation.progress("note: the letters are on their way; millrace dlq list shows any that fail again");
        }
        List<String> lines = new ArrayList<>();
        replay.errors().forEach((id, error) -> lines.add(id + ": " + error));
        lines.add(replay.replayed() + " replayed"
                + count(replay.outdated(), "skipped as outdated (their keys have later records)")
                + count(replay.duplicates(), "skipped as duplicates")
                + count(replay.failed(), "failed and still in the queue")
                + count(replay.remaining(), "left for the next replay"));
        return Result.ofRows(replay, lines, replay.failed());
    }

    private static String count(long letters, String label) {
        return letters == 0 ? "" : ", " + letters + " " + label;
    }
}
