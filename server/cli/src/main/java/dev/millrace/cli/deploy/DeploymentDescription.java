package dev.millrace.cli.deploy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.millrace.cli.TextTable;
import dev.millrace.cli.client.Connectors;
import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.client.Status;
import dev.millrace.cli.progress.NoteText;
import dev.millrace.connect.deploy.ConnectorSummary;
import dev.millrace.connect.health.MirrorFigures;
import dev.millrace.connect.health.Trouble;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.worker.answer.StatusDetails;
import dev.millrace.operations.connectors.Health;
import dev.millrace.pipeline.verdict.TableVerdict;
import dev.millrace.rows.contract.problem.Problem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A deployment as one table of its parts, in the order in which records pass them, and one of its target tables. */
public record DeploymentDescription(String deployment, List<Part> parts, List<TableVerdict> tables) {
    private static final List<String> TYPES = List.of("source", "job", "sink");

    private static final List<String> WORST_FIRST =
            Stream.of(Health.State.values()).map(Enum::name).toList();

    /**
     * A connector or job, with the sums over its tasks since their last start.
     *
     * @param state that of its trouble, if it has one
     * @param trouble null while its records get through
     * @param lag null if unknown
     * @param failures the number of recent failures of the connector and its tasks
     */
    public record Part(
            String name,
            String type,
            TargetState target,
            String state,
            long records,
            long recordsPerSecond,
            @Nullable Long lag,
            long failedRecords,
            int failures,
            @Nullable Trouble trouble,
            List<Condition.Warning> warnings,
            List<Problem> problems,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            MirrorFigures mirror,

            Status status) {

        static Part of(Status status, TargetState target, @Nullable StatusDetails details) {
            Optional<StatusDetails> figures = Optional.ofNullable(details);
            Condition condition = Condition.of(details);
            return new Part(
                    status.name(),
                    status.type(),
                    target,
                    condition.state(status),
                    figures.map(StatusDetails::records).orElse(0L),
                    Math.round(figures.map(StatusDetails::recordsPerSecond).orElse(0.0)),
                    figures.map(StatusDetails::lag).orElse(null),
                    figures.map(StatusDetails::failedRecords).orElse(0L),
                    figures.map(StatusDetails::failures).orElse(0),
                    condition.trouble(),
                    condition.warnings(),
                    figures.stream().flatMap(StatusDetails::presentProblems).toList(),
                    MirrorText.read(details),
                    status);
        }

        /** Returns whether its records don't get through. */
        public boolean hasTrouble() {
            return trouble != null || !status.failures().isEmpty();
        }

        private int position() {
            return TYPES.contains(type) ? TYPES.indexOf(type) : TYPES.size();
        }
    }

    public DeploymentDescription {
        parts = parts.stream()
                .sorted(Comparator.comparingInt(Part::position).thenComparing(Part::name))
                .toList();
    }

    public static DeploymentDescription read(RestClient client, String deployment) {
        Map<String, ConnectorSummary> parts =
                Selection.ofDeployment(client, deployment).parts(client);
        return new DeploymentDescription(
                deployment,
                read(client, parts),
                TableVerdicts.read(client, parts.keySet()).tables());
    }

    /** Returns all connectors and jobs of a worker. */
    public static List<Part> allParts(RestClient client) {
        var connectors = new Connectors(client);
        return read(client, connectors.summaries(connectors.names()));
    }

    public static List<Part> read(RestClient client, Map<String, ConnectorSummary> summaries) {
        var masking = new Masking(client);
        List<Part> parts = new ArrayList<>();
        summaries.forEach((name, summary) -> {
            var worded = WordedStatus.of(client, masking.status(name), summary);
            parts.add(Part.of(worded.status(), summary.state(), worded.details()));
        });
        return parts;
    }

    /** Returns the state of the worst part. */
    @JsonProperty
    public String state() {
        return parts.stream()
                .map(Part::state)
                .min(Comparator.comparingInt(WORST_FIRST::indexOf))
                .orElse("");
    }

    private String headline() {
        return parts.stream().anyMatch(Part::hasTrouble)
                ? ": " + state()
                : tables.stream()
                        .filter(TableVerdict::trouble)
                        .findFirst()
                        .map(worst -> ": " + worst.verdict())
                        .orElse("");
    }

    public List<String> lines(boolean traces) {
        var table = new TextTable(
                "part", "type", "state", "tasks", "records", "per second", "lag", "failed records", "failures");
        List<String> errors = new ArrayList<>();
        for (Part part : parts) {
            table.add(
                    part.name(),
                    part.type(),
                    part.state(),
                    part.status().taskStates(),
                    part.records(),
                    part.recordsPerSecond(),
                    Objects.toString(part.lag(), ""),
                    part.failedRecords(),
                    part.failures());
            List<String> notes = new Condition(part.trouble(), part.warnings())
                    .lines(part.status().failures().isEmpty());
            if (!notes.isEmpty()) {
                errors.add("");
                errors.add(part.name() + ":");
                notes.forEach(line -> errors.add("  " + line));
            }
            for (Status.Part failed : part.status().failures()) {
                errors.add("");
                errors.add(part.name() + ", " + part.status().label(failed) + ":");
                failed.errorLines(traces).forEach(line -> errors.add("  " + line));
            }
        }
        List<String> lines = new ArrayList<>(List.of("deployment " + deployment + headline(), ""));
        lines.addAll(table.lines());
        lines.addAll(new TableVerdicts(tables).lines());
        parts.forEach(part -> lines.addAll(MirrorText.lines(part.name(), part.mirror())));
        parts.forEach(part -> lines.addAll(NoteText.paragraph(part.name(), part.problems().stream())));
        lines.addAll(errors);
        return lines;
    }
}
