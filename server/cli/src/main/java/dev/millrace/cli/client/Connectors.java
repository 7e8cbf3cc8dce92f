package dev.millrace.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.connect.deploy.ConnectorSummary;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.operations.cluster.ClusterException;
import dev.millrace.pipeline.job.JobConfig;
import dev.millrace.server.UserError;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Reads connectors and sets their states, on Millrace or Kafka Connect. */
public final class Connectors {
    private final RestClient client;

    public Connectors(RestClient client) {
        this.client = client;
    }

    public List<String> names() {
        JsonNode names = client.find("/connectors")
                .filter(JsonNode::isArray)
                .orElseThrow(() -> new UserError(
                        client.url() + " has no Connect API: check the URL, and that process.roles has connect"));
        return names.valueStream().map(JsonNode::asText).sorted().toList();
    }

    /** Refuses the name of no connector. */
    public void require(String name) {
        List<String> names = names();
        if (!names.contains(name)) {
            throw unknown(name, names, "millrace get lists them");
        }
    }

    /** Returns the error for a name that is not among the known ones. It has the remedy unless a known name is similar. */
    public static UserError unknown(String name, List<String> known, String remedy) {
        return new UserError(ClusterException.unknown("connector", name, known, remedy));
    }

    /** Returns the config as the worker answers. Kafka Connect's has passwords in clear text. */
    public Optional<Map<String, String>> config(String name) {
        return client.find(RestClient.path("connectors", name, "config")).map(answer -> {
            Map<String, String> config = new TreeMap<>();
            answer.forEachEntry((setting, value) -> config.put(setting, value.asText()));
            return config;
        });
    }

    /** Returns the status. Kafka Connect has none for a new connector, which counts as unassigned. */
    public Status status(String name) {
        return client.find(RestClient.path("connectors", name, "status"))
                .map(answer -> RestClient.as(answer, Status.class))
                .map(status -> status.type().equals("sink") && isJob(name) ? status.asJob() : status)
                .orElseGet(() ->
                        new Status(name, "unknown", new Status.Part(null, "UNASSIGNED", "", null, null), List.of()));
    }

    /** Returns whether a connector is a job, which the routes of Kafka Connect show as a sink. */
    public boolean isJob(String name) {
        return client.isMillrace() && config(name).filter(JobConfig::isJob).isPresent();
    }

    /** Returns the activity of a connector and its tasks; empty on Kafka Connect. */
    public Optional<JsonNode> details(String name) {
        return client.isMillrace()
                ? client.find(RestClient.path("connectors", name, "status", "details"))
                : Optional.empty();
    }

    /** Returns target states and owners. Kafka Connect shows no target state, so it is derived from the status. */
    public Map<String, ConnectorSummary> summaries(List<String> names) {
        JsonNode known = client.isMillrace() ? client.get("/deploy/connectors") : null;
        Map<String, ConnectorSummary> summaries = new LinkedHashMap<>();
        for (String name : names) {
            summaries.put(
                    name,
                    known != null && known.has(name)
                            ? RestClient.as(known.get(name), ConnectorSummary.class)
                            : new ConnectorSummary(derivedTarget(name), null, null));
        }
        return summaries;
    }

    /** Returns the names of the deployments, deleted ones included; none on Kafka Connect. */
    public List<String> deployments() {
        Optional<JsonNode> names = client.isMillrace() ? client.find("/deploy/deployments") : Optional.empty();
        return names.stream()
                .flatMap(JsonNode::valueStream)
                .map(JsonNode::asText)
                .toList();
    }

    /** Returns the connectors that a deployment owns on Millrace, by name. */
    public Map<String, ConnectorSummary> ofDeployment(String deployment) {
        Map<String, ConnectorSummary> parts = new TreeMap<>();
        client.get("/deploy/connectors")
                .forEachEntry((name, summary) -> parts.put(name, RestClient.as(summary, ConnectorSummary.class)));
        parts.values().removeIf(summary -> !deployment.equals(summary.deployment()));
        return parts;
    }

    public ConnectorSummary summary(String name) {
        return Objects.requireNonNull(summaries(List.of(name)).get(name));
    }

    private TargetState derivedTarget(String name) {
        return switch (status(name).connector().state()) {
            case "PAUSED" -> TargetState.PAUSED;
            case "STOPPED" -> TargetState.STOPPED;
            default -> TargetState.RUNNING;
        };
    }

    public void setTarget(String name, TargetState target) {
        client.send("PUT", RestClient.path("connectors", name, verb(target)), null);
    }

    /** Returns the name of the route and the command that set a state. */
    public static String verb(TargetState target) {
        return switch (target) {
            case RUNNING -> "resume";
            case PAUSED -> "pause";
            case STOPPED -> "stop";
        };
    }
}
