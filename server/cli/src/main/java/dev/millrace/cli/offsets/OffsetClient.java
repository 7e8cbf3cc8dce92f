package dev.millrace.cli.offsets;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.cli.client.Connectors;
import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.client.RestException;
import dev.millrace.connect.deploy.PartitionRange;
import dev.millrace.server.UserError;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The REST calls for the offsets of one connector. */
public final class OffsetClient {
    private static final int ATTEMPTS_MAX = 30;
    private static final long BACKOFF_MS = 500;

    private final RestClient client;
    private final String name;
    private final boolean sink;

    public OffsetClient(RestClient client, String name) {
        new Connectors(client).require(name);
        this.client = client;
        this.name = name;
        this.sink = client.get(RestClient.path("connectors", name))
                .path("type")
                .asText()
                .equals("sink");
    }

    /** Reads the offsets, and for a sink the offsets of its partitions at a time. */
    public Positions read(@Nullable Long timeMs) {
        List<OffsetEntry> committed = OffsetEntry.in(client.get(RestClient.path("connectors", name, "offsets")), sink);
        return Positions.of(
                sink,
                committed,
                sink && client.isMillrace()
                        ? List.of(RestClient.as(
                                client.get(own("partitions") + (timeMs == null ? "" : "?timeMs=" + timeMs)),
                                PartitionRange[].class))
                        : null);
    }

    /** Returns the offsets before a change; for null, before the last one. */
    public JsonNode saved(@Nullable Integer number) {
        return client.get(own("history"))
                .path("offsets")
                .valueStream()
                .filter(saved -> number == null || saved.path("number").asInt() == number)
                .reduce((older, newer) -> newer)
                .orElseThrow(() -> new UserError("connector " + name + " has no offset change "
                        + (number == null ? "to undo" : number) + ": millrace history lists them"));
    }

    /** Saves offsets in the history, and returns their number. */
    int save(List<OffsetEntry> offsets) {
        return client.send("POST", own("saved-offsets"), Map.of("offsets", offsets))
                .path("number")
                .asInt();
    }

    void forget(int number) {
        client.send("DELETE", own("saved-offsets") + "/" + number, null);
    }

    /** Writes offsets, and returns the worker's message. Tasks may need a moment to end after the status says STOPPED. */
    String write(List<OffsetEntry> offsets) throws InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                return client.send("PATCH", RestClient.path("connectors", name, "offsets"), Map.of("offsets", offsets))
                        .path("message")
                        .asText();
            } catch (RestException e) {
                if (attempt == ATTEMPTS_MAX
                        || !String.valueOf(e.getMessage())
                                .matches("(?s).*(stopped completely|in the STOPPED state).*")) {
                    throw e;
                }
                Thread.sleep(BACKOFF_MS);
            }
        }
    }

    private String own(String route) {
        return RestClient.path("deploy", "connectors", name, route);
    }
}
