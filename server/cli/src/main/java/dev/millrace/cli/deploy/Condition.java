package dev.millrace.cli.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.client.Status;
import dev.millrace.connect.health.Trouble;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The trouble and the warnings of a connector or job, or of one of its tasks.
 *
 * @param trouble null while its records get through, and on Kafka Connect
 */
public record Condition(@Nullable Trouble trouble, List<Warning> warnings) {

    /** @param at milliseconds since 1970; null from a worker of an earlier release */
    public record Warning(@Nullable Long at, String text) {}

    /** Reads the answer of {@code GET /connectors/{name}/status/details}. */
    public static Condition ofConnector(JsonNode details) {
        return of(
                details,
                Stream.concat(
                                Stream.of(details.path("connector")),
                                details.path("tasks").valueStream())
                        .map(part -> part.path("activity"))
                        .toList());
    }

    static Condition ofActivity(JsonNode activity) {
        return of(activity, List.of(activity));
    }

    private static Condition of(JsonNode whole, List<JsonNode> activities) {
        Map<String, Warning> warnings = new LinkedHashMap<>();
        for (JsonNode activity : activities) {
            for (int i = 0; i < activity.path("warnings").size(); i++) {
                JsonNode at = activity.path("warned_at").path(i);
                String text = activity.path("warnings").path(i).asText();
                warnings.putIfAbsent(text, new Warning(at.isNumber() ? at.asLong() : null, text));
            }
        }
        return new Condition(
                whole.hasNonNull("trouble") ? RestClient.as(whole.get("trouble"), Trouble.class) : null,
                List.copyOf(warnings.values()));
    }

    /** Returns the state of the connector or job as a whole. */
    public String state(Status status) {
        return status.failures().isEmpty() ? stateOr(status.connector().state()) : Trouble.State.FAILED.name();
    }

    String stateOr(String healthy) {
        return trouble == null ? healthy : trouble.state().name();
    }

    /** Returns a line for the trouble, and one for each warning. */
    public List<String> lines() {
        return lines(true);
    }

    /** @param withCause false if other lines have the error */
    List<String> lines(boolean withCause) {
        List<String> lines = new ArrayList<>();
        if (trouble != null) {
            lines.add(withCause ? trouble.line() : trouble.stateAndTime());
        }
        for (Warning warning : warnings) {
            Long atMs = warning.at();
            lines.add("warning: " + warning.text()
                    + (atMs == null ? "" : " (" + Instant.ofEpochMilli(atMs).truncatedTo(ChronoUnit.SECONDS) + ")"));
        }
        return lines;
    }
}
