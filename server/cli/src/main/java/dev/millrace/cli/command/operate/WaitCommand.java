package dev.millrace.cli.command.operate;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.client.RestException;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.RestCommand;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.pipeline.Plural;
import dev.millrace.pipeline.operate.await.TargetWait;
import dev.millrace.pipeline.operate.await.WaitResource;
import java.time.Duration;
import java.util.List;
import org.apache.commons.cli.Options;

/** {@code millrace wait}. */
public final class WaitCommand extends RestCommand {
    /** After so many seconds, the command says what it waits for. */
    private static final int SILENT_SECONDS = 2;

    private static final Duration ANSWER_MARGIN = Duration.ofMinutes(1);

    public WaitCommand() {
        super(
                "wait",
                "NAME",
                "Returns when the targets have all that their sources had committed at its start. It fails at once if a part on the way is"
                        + " stopped. NAME is a deployed pipeline or one of its parts.");
    }

    @Override
    protected Options ownOptions() {
        return new Options()
                .addOption(Command.repeated("table", "NAME", "Only this table. Default: all."))
                .addOption(Command.valued(
                        "position",
                        "POSITION",
                        "Waits for this position of the source's log: an LSN, or GTIDs. Default: its present end."))
                .addOption(Command.valued(
                        "timeout", "SECONDS", "The longest wait. Default: " + WaitResource.DEFAULT_SECONDS + "."));
    }

    @Override
    protected Result run(Invocation invocation, RestClient client) throws UsageException {
        var path = new StringBuilder(
                WaitResource.PATH + "?name=" + RestClient.encode(invocation.requiredArgument("NAME")));
        invocation.values("table").forEach(table -> path.append("&table=").append(RestClient.encode(table)));
        invocation
                .values("position")
                .forEach(position -> path.append("&position=").append(RestClient.encode(position)));
        int seconds = invocation.number("timeout", 1).orElse(WaitResource.DEFAULT_SECONDS);
        if (seconds > WaitResource.SECONDS_MAX) {
            throw new UsageException("--timeout takes at most " + WaitResource.SECONDS_MAX + " seconds");
        }
        client.requireMillrace("wait");
        JsonNode answer;
        try {
            answer = await(client, path, Math.min(seconds, SILENT_SECONDS));
        } catch (RestException e) {
            if (e.status() != TargetWait.TIMED_OUT || seconds <= SILENT_SECONDS) {
                throw e;
            }
            invocation.progress(e.problem().toString());
            answer = await(client, path, seconds - SILENT_SECONDS);
        }
        int tables = answer.path("tables").size();
        return new Result(
                answer, List.of(Plural.of(tables, "table") + (tables == 1 ? " has" : " have") + " all changes."));
    }

    private static JsonNode await(RestClient client, CharSequence path, int seconds) {
        return client.send("GET", path + "&timeout=" + seconds, null, ANSWER_MARGIN.plusSeconds(seconds));
    }
}
