package dev.millrace.cli.command.deploy;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.millrace.cli.client.RestException;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.deploy.ChangeText;
import dev.millrace.cli.deploy.Finding;
import dev.millrace.cli.deploy.StatusWatch;
import dev.millrace.connect.deploy.ApplyReport;
import dev.millrace.connect.deploy.Change;
import dev.millrace.connect.deploy.Diagnostic;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.pipeline.declaration.DeclaredConnector;
import dev.millrace.pipeline.operate.OperationReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Waits for the connectors of a rollout, and makes the command's result. */
final class RolloutResult {
    private RolloutResult() {}

    /** The JSON form. */
    record Json(
            boolean dryRun,
            List<Change> changes,
            Map<String, Change.Outcome> topics,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Change.Outcome> repairs,
            List<Finding> problems,
            List<StatusWatch.Observed> connectors,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            OperationReport recomputed) {}

    static Result of(ApplyReport report, boolean dryRun, List<DeclaredConnector> declared, StatusWatch watch)
            throws InterruptedException {
        return of(report, dryRun, declared, watch, null, false);
    }

    /**
     * @param recomputed null unless jobs were recomputed; the parts have run by then
     * @param recomputes whether the changed jobs begin again, so that they need no advice
     */
    static Result of(
            ApplyReport report,
            boolean dryRun,
            List<DeclaredConnector> declared,
            StatusWatch watch,
            @Nullable OperationReport recomputed,
            boolean recomputes)
            throws InterruptedException {
        List<Diagnostic> problems = new ArrayList<>(report.problems());
        List<StatusWatch.Observed> observed = List.of();
        List<String> notes = new ArrayList<>();
        if (!dryRun && !report.failed()) {
            try {
                observed = await(report, watch);
                report.changes().stream()
                        .filter(change -> change.action() == Change.Action.CREATE
                                && !watch.timeout().isZero())
                        .forEach(created -> notes.addAll(watch.notes(created.connector())));
            } catch (RestException e) {
                problems.add(Diagnostic.error("", "", "the connectors' states are unknown: " + e.getMessage()));
            }
        }
        List<Finding> findings =
                problems.stream().map(problem -> Finding.of(problem, declared)).toList();
        List<String> lines = new ArrayList<>(ChangeText.of(report, dryRun, recomputes));
        lines.addAll(recomputed == null ? List.of() : recomputed.lines());
        observed.forEach(connector -> lines.addAll(connector.lines()));
        lines.addAll(notes);
        findings.forEach(finding -> lines.add(finding.text()));
        boolean reached = observed.stream().allMatch(StatusWatch.Observed::reached);
        if (!reached) {
            lines.add("error: the configs are deployed, but not all connectors work: correct the cause"
                    + (watch.client().isMillrace() ? ", or use millrace rollback NAME" : ""));
        }
        return new Result(
                new Json(dryRun, report.changes(), report.topics(), report.repairs(), findings, observed, recomputed),
                lines,
                reached && problems.stream().noneMatch(Diagnostic::blocks) ? 0 : 1,
                Stream.concat(
                                findings.stream().map(Finding::problem),
                                observed.stream().flatMap(StatusWatch.Observed::problems))
                        .toList());
    }

    /** Includes unchanged connectors, so that a repeated apply does not pass while one is failed. */
    private static List<StatusWatch.Observed> await(ApplyReport report, StatusWatch watch) throws InterruptedException {
        Map<String, TargetState> targets = report.changes().stream()
                .filter(change -> change.action() != Change.Action.DELETE)
                .collect(Collectors.toMap(Change::connector, Change::state));
        return watch.await(targets);
    }
}
