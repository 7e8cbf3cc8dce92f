package dev.millrace.cli.deploy;

import dev.millrace.cli.TextTable;
import dev.millrace.cli.client.Connectors;
import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.client.Status;
import dev.millrace.cli.progress.NoteText;
import dev.millrace.connect.deploy.ConnectorSummary;
import dev.millrace.connect.health.Trouble;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.worker.answer.Activity;
import dev.millrace.connect.worker.answer.JobFigures;
import dev.millrace.connect.worker.answer.StatusDetails;
import dev.millrace.operations.connectors.Traces;
import dev.millrace.pipeline.job.StateSetting;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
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
        @Nullable StatusDetails details) {

    public static Description read(RestClient client, String name) {
        var connectors = new Connectors(client);
        connectors.require(name);
        var masking = new Masking(client);
        ConnectorSummary summary = connectors.summary(name);
        var worded = WordedStatus.of(client, masking.status(name), summary);
        return new Description(
                name, summary.state(), summary.deployment(), masking.config(name), worded.status(), worded.details());
    }

    public List<String> lines(boolean traces) {
        List<String> lines = new ArrayList<>();
        lines.add(name + ": " + status.type() + ", target state " + target
                + (deployment == null ? "" : ", deployment " + deployment));
        Trouble trouble = details == null ? null : details.trouble();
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
            header.addAll(List.of("failed", "lag"));
            if (status.parts().stream().anyMatch(part -> standbys(part).isPresent())) {
                header.addAll(List.of("standbys", "standby lag"));
            }
            header.add("last progress");
        }
        var table = new TextTable(header);
        status.parts()
                .forEach(part -> table.add(
                        header.stream().map(column -> cell(part, column)).toList()));
        lines.addAll(table.lines());
        lines.addAll(MirrorText.lines(name, MirrorText.read(details)));
        if (details != null) {
            lines.addAll(NoteText.paragraph("", details.presentProblems()));
        }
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
        Optional<StatusDetails.Part> task = detailsOf(part).filter(own -> own.id() != null);
        Optional<Activity.Flow> flow = task.map(own -> own.activity().flow());
        Optional<Activity.Job> job = task.map(own -> own.activity().job());
        Optional<?> cell = switch (column) {
            case "part" -> Optional.of(status.label(part));
            case "state" -> Optional.of(condition(part).stateOr(state(part)));
            case "worker" -> Optional.of(part.workerId());
            case "records" -> flow.map(Activity.Flow::records);
            case "per second" -> flow.map(own -> Math.round(own.recordsPerSecond()));
            case "written" -> job.map(Activity.Job::produced);
            case "late" -> job.map(own -> own.dropped().late());
            case "unmatched" -> job.map(own -> own.dropped().unmatched());
            case "invalid" -> job.map(own -> own.dropped().invalid());
            case "failed" -> flow.map(Activity.Flow::failedRecords);
            case "standbys" ->
                standbys(part)
                        .map(own ->
                                own.tasks() + (own.warmingUp() == 0 ? "" : " (" + own.warmingUp() + " warming up)"));
            case "standby lag" -> standbys(part).map(JobFigures.Standbys::lag);
            case "lag" ->
                part.id() == null ? Optional.ofNullable(details).map(StatusDetails::lag) : flow.map(Activity.Flow::lag);
            default -> task.map(StatusDetails.Part::msSinceProgress).map(ms -> ms / 1000 + " s ago");
        };
        return cell.map(String::valueOf).orElse("");
    }

    /** Adds the phase of a job's instance that runs and does not process yet. */
    private String state(Status.Part part) {
        Activity.Job job = activity(part).job();
        return part.state().equals("RUNNING") && job != null && job.phase() != JobFigures.Phase.PROCESSING
                ? part.state() + " (" + String.valueOf(job.phase()).toLowerCase(Locale.ROOT) + ")"
                : part.state();
    }

    private List<String> failures(Status.Part part, boolean traces) {
        List<String> lines = new ArrayList<>();
        if (part.trace() != null && status.failures().contains(part)) {
            lines.addAll(part.errorLines(traces));
        }
        Activity activity = activity(part);
        String previous = "";
        for (Activity.Failure failure : activity.failures()) {
            String error = Traces.cause(failure);
            lines.add("failed at " + Instant.ofEpochMilli(failure.at()) + " on " + failure.workerId() + ": "
                    + (error.equals(previous) ? "the same error" : error));
            previous = error;
        }
        if (activity.nextRestartAt() != null) {
            lines.add("next restart at " + Instant.ofEpochMilli(activity.nextRestartAt()));
        }
        activity.waitsFor().forEach(other -> lines.add("starts when " + other + " has caught up"));
        if (activity.job() != null) {
            activity.job()
                    .missingTopics()
                    .forEach(topic -> lines.add("waits for the topic " + topic + ", which does not exist"));
        }
        standbys(part)
                .filter(own -> own.unprotected() > 0)
                .ifPresent(own -> lines.add("no other worker has a standby for " + own.unprotected()
                        + " of its tasks: run the job on a further worker"));
        if (activity.blockedSince() != null) {
            lines.add("blocked since " + Instant.ofEpochMilli(activity.blockedSince()));
        }
        String lastError = activity.flow().lastError();
        if (lastError != null
                && (activity.trouble() == null
                        || !lastError.equals(activity.trouble().cause()))) {
            lines.add("last failed record: " + Traces.plain(lastError));
        }
        return lines;
    }

    private Optional<JobFigures.Standbys> standbys(Status.Part part) {
        return Optional.ofNullable(activity(part).job()).map(Activity.Job::standbys);
    }

    private Condition condition(Status.Part part) {
        return Condition.of(activity(part));
    }

    private Activity activity(Status.Part part) {
        return detailsOf(part).map(StatusDetails.Part::activity).orElse(Activity.NONE);
    }

    private Optional<StatusDetails.Part> detailsOf(Status.Part part) {
        return details == null ? Optional.empty() : details.part(part.id());
    }
}
