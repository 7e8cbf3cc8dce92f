package dev.millrace.cli.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.millrace.cli.TextTable;
import dev.millrace.cli.client.Connectors;
import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.client.Status;
import dev.millrace.connect.deploy.ConnectorSummary;
import dev.millrace.connect.health.Trouble;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.worker.answer.JobFigures;
import dev.millrace.operations.connectors.Traces;
import dev.millrace.pipeline.job.StateSetting;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A connector in detail, without secrets.
 *
 * @param details the answer of {@code GET /connectors/{name}/status/details}; null on Kafka Connect
 */
public record Description(
        String name,
        TargetState target,
        @Nullable String deployment,
        Map<String, String> config,
        Status status,
        @Nullable JsonNode details) {

    private static final String PROCESSING = JobFigures.Phase.PROCESSING.name();

    public static Description read(RestClient client, String name) {
        var connectors = new Connectors(client);
        connectors.require(name);
        var masking = new Masking(client);
        ConnectorSummary summary = connectors.summary(name);
        var worded = WordedStatus.of(client, masking.status(name), summary);
        return new Description(
                name,
                summary.state(),
                summary.deployment(),
                masking.config(name),
                worded.status(),
                worded.details().isMissingNode() ? null : worded.details());
    }

    public List<String> lines(boolean traces) {
        List<String> lines = new ArrayList<>();
        lines.add(name + ": " + status.type() + ", target state " + target
                + (deployment == null ? "" : ", deployment " + deployment));
        Trouble trouble =
                details == null ? null : Condition.ofConnector(details).trouble();
        if (trouble != null) {
            lines.add(trouble.line());
        }
        lines.add("");
        config.forEach((setting, value) -> {
            if (!(status.isJob() && setting.equals(StateSetting.NAME))) { // A long outline for programs.
                lines.addAll(ChangeText.setting("  ", setting, value));
            }
        });
        lines.add("");
        List<String> header = new ArrayList<>(List.of("part", "state", "worker"));
        if (details != null) {
            header.addAll(List.of("records", "per second"));
            header.addAll(status.isJob() ? List.of("written", "late", "unmatched", "invalid") : List.of());
            header.addAll(List.of("failed", "lag", "last progress"));
        }
        var table = new TextTable(header);
        status.parts()
                .forEach(part -> table.add(
                        header.stream().map(column -> cell(part, column)).toList()));
        lines.addAll(table.render().lines().toList());
        lines.addAll(MirrorText.lines(name, MirrorText.read(details)));
        for (Status.Part part : status.parts()) {
            List<String> failures = failures(part, traces);
            List<String> notes = new ArrayList<>(condition(part)
                    .lines(status.tasks().size() > 1 && !status.failures().contains(part)));
            notes.addAll(condition(part).trouble() == null ? 0 : 1, failures);
            if (!notes.isEmpty()) {
                lines.add("");
                lines.add(status.label(part) + ":");
                notes.forEach(line -> lines.add("  " + line));
            }
        }
        return lines;
    }

    private String cell(Status.Part part, String column) {
        JsonNode task = part.id() == null ? MissingNode.getInstance() : detailsOf(part);
        JsonNode flow = task.path("activity").path("flow");
        JsonNode job = task.path("activity").path("job");
        return switch (column) {
            case "part" -> status.label(part);
            case "state" ->
                condition(part).stateOr(state(part, job.path("phase").asText(PROCESSING)));
            case "worker" -> part.workerId();
            case "records" -> whole(flow.path("records"));
            case "per second" -> whole(flow.path("records_per_second"));
            case "written" -> whole(job.path("produced"));
            case "failed" -> whole(flow.path("failed_records"));
            case "lag" -> whole((part.id() == null && details != null ? details : flow).path("lag"));
            case "last progress" ->
                task.hasNonNull("ms_since_progress")
                        ? TimeUnit.MILLISECONDS.toSeconds(
                                        task.path("ms_since_progress").asLong()) + " s ago"
                        : "";
            default -> whole(job.path("dropped").path(column));
        };
    }

    /** Adds the phase of a job's instance that runs and does not process yet. */
    private static String state(Status.Part part, String phase) {
        return part.state().equals("RUNNING") && !phase.equals(PROCESSING)
                ? part.state() + " (" + phase.toLowerCase(Locale.ROOT) + ")"
                : part.state();
    }

    private List<String> failures(Status.Part part, boolean traces) {
        List<String> lines = new ArrayList<>();
        if (part.trace() != null && status.failures().contains(part)) {
            lines.addAll(part.errorLines(traces));
        }
        JsonNode activity = detailsOf(part).path("activity");
        String previous = "";
        for (JsonNode failure : activity.path("failures")) {
            String error = Traces.plain(failure.path("error").asText());
            lines.add("failed at " + time(failure.path("at")) + " on "
                    + failure.path("worker_id").asText() + ": " + (error.equals(previous) ? "the same error" : error));
            previous = error;
        }
        if (activity.hasNonNull("next_restart_at")) {
            lines.add("next restart at " + time(activity.path("next_restart_at")));
        }
        activity.path("waits_for").forEach(other -> lines.add("starts when " + other.asText() + " has caught up"));
        activity.path("job")
                .path("missing_topics")
                .forEach(topic -> lines.add("waits for the topic " + topic.asText() + ", which does not exist"));
        if (activity.hasNonNull("blocked_since")) {
            lines.add("blocked since " + time(activity.path("blocked_since")));
        }
        JsonNode lastError = activity.path("flow").path("last_error");
        if (lastError.isTextual() && !lastError.equals(activity.at("/trouble/cause"))) {
            lines.add("last failed record: " + Traces.plain(lastError.asText()));
        }
        return lines;
    }

    private Condition condition(Status.Part part) {
        return Condition.ofActivity(detailsOf(part).path("activity"));
    }

    private JsonNode detailsOf(Status.Part part) {
        JsonNode all = details == null ? MissingNode.getInstance() : details;
        Integer id = part.id();
        return id == null
                ? all.path("connector")
                : all.path("tasks")
                        .valueStream()
                        .filter(task -> task.path("id").asInt() == id)
                        .findFirst()
                        .orElse(MissingNode.getInstance());
    }

    private static String whole(JsonNode number) {
        return number.isNumber() ? Long.toString(Math.round(number.asDouble())) : "";
    }

    private static Instant time(JsonNode ms) {
        return Instant.ofEpochMilli(ms.asLong());
    }
}
