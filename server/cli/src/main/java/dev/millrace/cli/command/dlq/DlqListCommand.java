package dev.millrace.cli.command.dlq;

import dev.millrace.cli.TextTable;
import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.RestCommand;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.connect.worker.answer.DeadLetter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.apache.commons.cli.Options;

/** Lists dead letters. */
public final class DlqListCommand extends RestCommand {

    public DlqListCommand() {
        super("dlq list", "CONNECTOR", "Lists a connector's or job's dead letters with their errors.");
    }

    @Override
    protected Options ownOptions() {
        return new Options()
                .addOption(Command.flag("all", "Also lists replayed, outdated and discarded letters."))
                .addOption(Command.valued("limit", "N", "Lists the last N letters. Default: 50."));
    }

    @Override
    protected Result run(Invocation invocation, RestClient client) throws UsageException {
        String path = RestClient.path("connectors", invocation.requiredArgument("CONNECTOR"), "dead-letters") + "?all="
                + invocation.has("all")
                + invocation.number("limit", 1).map(limit -> "&limit=" + limit).orElse("");
        client.requireMillrace(name());
        DeadLetter.Listing listing = RestClient.as(client.get(path), DeadLetter.Listing.class);
        List<String> lines = new ArrayList<>();
        if (!listing.letters().isEmpty()) {
            TextTable table = new TextTable("id", "state", "timestamp", "stage", "origin", "error");
            for (DeadLetter letter : listing.letters()) {
                Instant time = Instant.ofEpochMilli(letter.timestamp());
                table.add(letter.id(), letter.state(), time, letter.stage(), letter.origin(), letter.error());
            }
            lines.addAll(table.lines());
        }
        lines.add(listing.topic() + ": "
                + listing.counts().entrySet().stream()
                        .filter(count -> count.getKey() != DeadLetter.State.UNCLAIMED || count.getValue() > 0)
                        .map(count ->
                                count.getValue() + " " + count.getKey().name().toLowerCase(Locale.ROOT))
                        .collect(Collectors.joining(", ")));
        if (listing.letters().stream().anyMatch(letter -> letter.error() == null)) {
            lines.add(
                    "A sink's letters name their origin and error with errors.deadletterqueue.context.headers.enable=true.");
        }
        return new Result(listing, lines);
    }
}
