package dev.millrace.connect.plan;

import static dev.millrace.connect.json.LenientJson.JSON;
import static dev.millrace.connect.plan.PlanRecords.entry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.connect.json.LenientJson;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Converts broadcasts to and from records of the config topic, in Kafka Connect's format with the added field {@code task}. */
public final class BroadcastRecords {
    private static final String RESTART = "restart-connector-";
    private static final String LOGGER = "logger-cluster-";

    /** Millrace's own. Kafka Connect logs an unknown key, and skips it. */
    private static final String DROP_STATE = "millrace-drop-state";

    private static final String COMMIT = "millrace-commit";

    private static final String HOOKS = "millrace-hooks";

    private BroadcastRecords() {}

    public static PlanRecords.Entry encode(Broadcast broadcast) {
        ObjectNode json = JSON.createObjectNode();
        return switch (broadcast) {
            case Broadcast.Restart restart ->
                entry(
                        RESTART + restart.connector(),
                        json.put("include-tasks", restart.includeTasks())
                                .put("only-failed", restart.onlyFailed())
                                .put("task", restart.task()));
            case Broadcast.DropState drop -> entry(DROP_STATE, json.put("application", drop.applicationId()));
            case Broadcast.Commit commit ->
                entry(COMMIT, json.put("connector", commit.connector()).put("flush", commit.flushes()));
            case Broadcast.HooksChanged _ -> entry(HOOKS, json);
            case Broadcast.LogLevel level -> entry(LOGGER + level.logger(), json.put("level", level.level()));
        };
    }

    /** Returns the broadcast of a record; empty for a record of another kind. */
    public static Optional<Broadcast> decode(String key, byte @Nullable [] value) {
        if (value != null && key.startsWith(RESTART)) {
            JsonNode json = parse(value);
            return Optional.of(new Broadcast.Restart(
                    key.substring(RESTART.length()),
                    json.path("task").isInt() ? json.path("task").intValue() : null,
                    json.path("include-tasks").asBoolean(),
                    json.path("only-failed").asBoolean()));
        }
        if (value != null && key.startsWith(LOGGER)) {
            return Optional.of(new Broadcast.LogLevel(
                    key.substring(LOGGER.length()), parse(value).path("level").asText()));
        }
        if (value != null && key.equals(DROP_STATE)) {
            return Optional.of(
                    new Broadcast.DropState(parse(value).path("application").asText()));
        }
        if (value != null && key.equals(COMMIT)) {
            JsonNode json = parse(value);
            return Optional.of(new Broadcast.Commit(
                    json.path("connector").asText(), json.path("flush").asBoolean()));
        }
        return value != null && key.equals(HOOKS) ? Optional.of(new Broadcast.HooksChanged()) : Optional.empty();
    }

    private static JsonNode parse(byte[] value) {
        return LenientJson.read(value, JsonNode.class);
    }
}
