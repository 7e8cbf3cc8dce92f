package dev.millrace.cli.command.dlq;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.RestCommand;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.connect.worker.answer.DeadLetter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Prints one dead letter. */
public final class DlqShowCommand extends RestCommand {

    public DlqShowCommand() {
        super("dlq show", "CONNECTOR ID", "Prints a dead letter: key, value, headers and error.");
    }

    @Override
    protected Result run(Invocation invocation, RestClient client) throws UsageException {
        List<String> arguments = invocation.arguments();
        if (arguments.size() != 2
                || arguments.get(0).isEmpty()
                || !arguments.get(1).matches("\\d+:\\d+")) {
            throw new UsageException("expected CONNECTOR and an ID from dlq list, such as 0:17");
        }
        client.requireMillrace(name());
        DeadLetter.Content content = RestClient.as(
                client.get(RestClient.path("connectors", arguments.get(0), "dead-letters", arguments.get(1))),
                DeadLetter.Content.class);
        DeadLetter letter = content.letter();
        List<String> lines = new ArrayList<>();
        lines.add(letter.id() + " " + letter.state() + " " + Instant.ofEpochMilli(letter.timestamp()));
        add(lines, "key", content.key());
        add(lines, "value", content.value());
        content.headers().forEach(header -> add(lines, "header " + header.name(), header.value()));
        return new Result(content, lines);
    }

    private static void add(List<String> lines, String name, JsonNode data) {
        List<String> text = (name + ": " + (data.isTextual() ? data.asText() : data))
                .lines()
                .toList();
        lines.add(text.get(0));
        text.stream().skip(1).forEach(line -> lines.add("    " + line.replace("\t", "  ")));
    }
}
