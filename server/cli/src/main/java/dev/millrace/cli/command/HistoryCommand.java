package dev.millrace.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.deploy.ChangeText;
import dev.millrace.connect.deploy.Change;
import dev.millrace.connect.deploy.ConnectorHistory;
import dev.millrace.connect.deploy.SavedOffsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.cli.Options;

/** {@code millrace history}: lists the revisions and saved offsets of a connector. */
final class HistoryCommand extends RestCommand {
    @Override
    public String name() {
        return "history";
    }

    @Override
    public String arguments() {
        return "NAME";
    }

    @Override
    public String description() {
        return "Lists the revisions of a connector for rollback, and its offset changes for offsets undo.";
    }

    @Override
    Options ownOptions() {
        return new Options();
    }

    @Override
    Result run(Invocation invocation, RestClient client) throws UsageException {
        String name = invocation.requiredArgument("NAME");
        client.requireMillrace(name());
        JsonNode answer = client.get(RestClient.path("deploy", "connectors", name, "history"));
        ConnectorHistory history = RestClient.as(answer, ConnectorHistory.class);
        List<String> lines = new ArrayList<>();
        for (ConnectorHistory.Entry revision : history.revisions()) {
            lines.add("revision " + revision.number() + ", " + Instant.ofEpochMilli(revision.timeMs()) + ": "
                    + (revision.action() == Change.Action.NONE
                            ? "found in the cluster"
                            : ChangeText.word(revision.action()))
                    + (revision.deployment() == null ? "" : ", deployment " + revision.deployment()));
            lines.addAll(ChangeText.settings(revision.settings()));
        }
        for (SavedOffsets saved : history.offsets()) {
            lines.add("offset change " + saved.number() + ", " + Instant.ofEpochMilli(saved.timeMs()) + ", partitions: "
                    + saved.offsets().size());
        }
        return new Result(answer, lines.isEmpty() ? List.of("no history") : lines);
    }
}
