package dev.millrace.cli.deploy;

import dev.millrace.cli.client.Connectors;
import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.client.Status;
import dev.millrace.cli.plugin.LocalPlugins;
import dev.millrace.connect.deploy.ConnectorSummary;
import dev.millrace.connect.task.RecordPosition;
import dev.millrace.connect.worker.answer.StatusDetails;
import dev.millrace.pipeline.graph.ShortFormWords;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The status of a connector as commands show it, in the words of its pipeline file.
 *
 * @param details null on Kafka Connect
 */
record WordedStatus(Status status, @Nullable StatusDetails details) {
    static WordedStatus of(RestClient client, Status status, ConnectorSummary summary) {
        StatusDetails details = new Connectors(client)
                .details(status.name())
                .map(answer -> worded(client, RestClient.as(answer, StatusDetails.class), summary.origin()))
                .orElse(null);
        return new WordedStatus(details == null ? status : status.withProblems(details), details);
    }

    private static StatusDetails worded(RestClient client, StatusDetails details, @Nullable String origin) {
        if (origin == null || details.problems().findAny().isEmpty()) {
            return details;
        }
        Map<String, String> rows = new HashMap<>();
        if (details.problems().flatMap(RecordPosition::in).findAny().isPresent()) {
            client.find(RestClient.path("connectors", details.name(), "status", "details", "rows"))
                    .ifPresent(names -> names.forEachEntry((position, row) -> rows.put(position, row.asText())));
        }
        Map<String, String> config =
                new Connectors(client).config(details.name()).orElse(Map.of());
        var end = LocalPlugins.ends(List.of()).of(config);
        return new ShortFormWords(details.name(), origin, end.keys(), rows)
                .messages(details.problems())
                .of(details);
    }
}
