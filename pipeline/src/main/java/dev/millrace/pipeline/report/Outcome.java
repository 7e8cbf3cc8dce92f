package dev.millrace.pipeline.report;

import dev.millrace.pipeline.Plural;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.graph.Account;
import dev.millrace.pipeline.graph.Progress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Decides the exit status of a run from its last progress and the checks at its end.
 *
 * @param ended whether the run has reached the end of its input; if not, it was stopped and has no findings
 * @param letters the contents of the pipeline's dead letter topics
 */
public record Outcome(
        boolean ended,
        Progress progress,
        List<Finding> findings,
        List<DeadLetters.Count> letters,
        LastVerdicts verdicts) {

    private static final String TOLERATE = "the pipeline's errors: has no tolerance: all";

    public static Outcome stopped(Progress progress, LastVerdicts verdicts) {
        return new Outcome(false, progress, List.of(), List.of(), verdicts);
    }

    public RunReport report(double seconds, String data, String bootstrapServers) {
        Map<String, Long> setAside = new TreeMap<>();
        Map<String, Long> reasons = new TreeMap<>();
        for (DeadLetters.Count count : letters) {
            setAside.put(count.topic(), count.records());
            count.reasons().forEach((reason, times) -> reasons.merge(reason, times, Long::sum));
        }
        List<String> errors = new ArrayList<>(
                findings.stream().filter(Finding::fails).map(Finding::text).toList());
        boolean through = ended && errors.isEmpty();
        if (!progress.graph().errors().tolerated()) {
            errors.addAll(failedRecords());
        }
        errors.addAll(verdicts.failedChecks());
        return new RunReport(
                progress.graph().name(),
                through,
                !ended,
                seconds,
                progress.accounts().stream().map(this::withFindings).toList(),
                setAside,
                reasons,
                errors,
                data,
                bootstrapServers,
                verdicts.tables(),
                List.of());
    }

    private List<String> failedRecords() {
        List<String> errors = new ArrayList<>();
        progress.failedRecords()
                .forEach((connector, error) -> errors.add(
                        "connector " + connector + " has set records aside, and " + TOLERATE + ". The last: " + error));
        for (DeadLetters.Count count : letters) {
            if (count.records() > 0) {
                errors.add("topic " + count.topic() + " has " + Plural.of(count.records(), "dead letter") + ", and "
                        + TOLERATE);
            }
        }
        return errors;
    }

    private Account withFindings(Account part) {
        List<String> ofChecks = part.name().equals(Pipeline.CHECKS) ? verdicts.checkWarnings() : List.of();
        return part.withWarnings(ofChecks.stream()
                        .filter(line -> !part.warnings().contains(line))
                        .toList())
                .withWarnings(findings.stream()
                        .filter(finding ->
                                !finding.fails() && finding.part().equals(part.name()) && finding.kind() == part.kind())
                        .map(Finding::text)
                        .toList());
    }
}
