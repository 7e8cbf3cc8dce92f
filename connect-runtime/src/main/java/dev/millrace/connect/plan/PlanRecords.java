package dev.millrace.connect.plan;

import static dev.millrace.connect.json.LenientJson.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.connect.json.LenientJson;
import dev.millrace.connect.plan.PlanEvent.ConnectorConfigured;
import dev.millrace.connect.plan.PlanEvent.ConnectorRemoved;
import dev.millrace.connect.plan.PlanEvent.TargetStateRemoved;
import dev.millrace.connect.plan.PlanEvent.TargetStateSet;
import dev.millrace.connect.plan.PlanEvent.TaskConfigured;
import dev.millrace.connect.plan.PlanEvent.TasksCommitted;
import dev.millrace.connect.plan.PlanEvent.TasksFenced;
import java.io.IOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Converts the plan's events to and from records of the config topic, in Kafka Connect's format. Stateless. */
public final class PlanRecords {

    private static final String CONNECTOR = "connector-";
    private static final String TASK = "task-";
    private static final String COMMIT = "commit-";
    private static final String TARGET_STATE = "target-state-";
    private static final String FENCING = "tasks-fencing-";

    /** A field of a target state, which Kafka Connect and earlier releases ignore. */
    private static final String SUSPENDED = "millrace.suspended";

    private PlanRecords() {}

    /**
     * A record.
     *
     * @param value null for a tombstone
     */
    public record Entry(String key, byte @Nullable [] value) {}

    public static Entry encode(PlanEvent event) {
        return switch (event) {
            case ConnectorConfigured configured ->
                entry(CONNECTOR + configured.connector(), properties(configured.config()));
            case ConnectorRemoved removed -> new Entry(CONNECTOR + removed.connector(), null);
            case TargetStateSet set -> {
                ObjectNode state = targetState(set.target());
                yield entry(
                        TARGET_STATE + set.connector(),
                        set.suspended() == null ? state : state.set(SUSPENDED, mark(set.suspended())));
            }
            case TargetStateRemoved removed -> new Entry(TARGET_STATE + removed.connector(), null);
            case TaskConfigured configured -> entry(TASK + configured.task(), properties(configured.config()));
            case TasksCommitted committed ->
                entry(COMMIT + committed.connector(), JSON.createObjectNode().put("tasks", committed.count()));
            case TasksFenced fenced ->
                entry(FENCING + fenced.connector(), JSON.createObjectNode().put("task-count", fenced.count()));
        };
    }

    private static ObjectNode properties(Map<String, String> config) {
        ObjectNode node = JSON.createObjectNode();
        ObjectNode properties = node.putObject("properties");
        config.forEach(properties::put);
        return node;
    }

    /** Writes two fields: workers without the state STOPPED read the first one and pause (KIP-875). */
    private static ObjectNode targetState(TargetState target) {
        return JSON.createObjectNode()
                .put("state", target == TargetState.RUNNING ? "STARTED" : "PAUSED")
                .put("state.v2", target == TargetState.RUNNING ? "STARTED" : target.name());
    }

    private static ObjectNode mark(Suspended suspended) {
        return properties(suspended.notes())
                .put("command", suspended.command())
                .put("since", suspended.sinceMs())
                .setAll(targetState(suspended.former()));
    }

    private static @Nullable Suspended readMark(JsonNode json) {
        return readTarget(json)
                .map(former -> new Suspended(
                        json.path("command").asText(),
                        former,
                        json.path("since").asLong(),
                        readProperties(json).orElse(Map.of())))
                .orElse(null);
    }

    static Entry entry(String key, ObjectNode value) {
        return new Entry(key, LenientJson.bytes(value));
    }

    /** Returns the event of a record. Empty if the plan does not know its kind or value. */
    public static Optional<PlanEvent> decode(String key, byte @Nullable [] value) {
        JsonNode json;
        try {
            json = value == null ? null : JSON.readTree(value);
        } catch (IOException e) {
            return Optional.empty();
        }
        if (json != null && json.isNull()) {
            json = null;
        }
        if (key.startsWith(TARGET_STATE)) {
            String connector = key.substring(TARGET_STATE.length());
            Suspended mark = json == null ? null : readMark(json.path(SUSPENDED));
            return json == null
                    ? Optional.of(new TargetStateRemoved(connector))
                    : readTarget(json).map(target -> new TargetStateSet(connector, target, mark));
        }
        if (key.startsWith(CONNECTOR)) {
            String connector = key.substring(CONNECTOR.length());
            return json == null
                    ? Optional.of(new ConnectorRemoved(connector))
                    : readProperties(json).map(config -> new ConnectorConfigured(connector, config));
        }
        if (json == null) {
            return Optional.empty();
        }
        if (key.startsWith(FENCING)) {
            return readCount(json, "task-count").map(count -> new TasksFenced(key.substring(FENCING.length()), count));
        }
        if (key.startsWith(COMMIT)) {
            return readCount(json, "tasks").map(count -> new TasksCommitted(key.substring(COMMIT.length()), count));
        }
        if (key.startsWith(TASK)) {
            Optional<TaskId> task = readTask(key.substring(TASK.length()));
            Optional<Map<String, String>> config = readProperties(json);
            return task.flatMap(id -> config.map(properties -> new TaskConfigured(id, properties)));
        }
        return Optional.empty();
    }

    /** Reads the end of a key, such as {@code orders-0}. */
    public static Optional<TaskId> readTask(String text) {
        int dash = text.lastIndexOf('-');
        String number = text.substring(dash + 1);
        return dash < 1 || !number.matches("\\d{1,9}")
                ? Optional.empty()
                : Optional.of(new TaskId(text.substring(0, dash), Integer.parseInt(number)));
    }

    private static Optional<TargetState> readTarget(JsonNode json) {
        String state = json.path("state.v2").isTextual()
                ? json.path("state.v2").textValue()
                : json.path("state").textValue();
        return switch (state == null ? "" : state) {
            case "STARTED" -> Optional.of(TargetState.RUNNING);
            case "PAUSED" -> Optional.of(TargetState.PAUSED);
            case "STOPPED" -> Optional.of(TargetState.STOPPED);
            default -> Optional.empty();
        };
    }

    private static Optional<Map<String, String>> readProperties(JsonNode json) {
        if (!json.path("properties").isObject()) {
            return Optional.empty();
        }
        Map<String, String> config = new LinkedHashMap<>();
        json.path("properties")
                .properties()
                .forEach(property -> config.put(
                        property.getKey(),
                        property.getValue().isNull()
                                ? null
                                : property.getValue().asText()));
        return Optional.of(Collections.unmodifiableMap(config));
    }

    private static Optional<Integer> readCount(JsonNode json, String field) {
        return json.path(field).canConvertToInt() && json.path(field).isNumber()
                ? Optional.of(json.path(field).intValue())
                : Optional.empty();
    }
}
