package dev.millrace.pipeline.report;

import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.RunningWorker;
import dev.millrace.connect.worker.deadletter.LetterWatch;
import dev.millrace.connect.worker.definition.DeadLetterSettings;
import dev.millrace.connect.worker.storage.DueRepairs;
import dev.millrace.connect.worker.verify.OpenSink;
import dev.millrace.pipeline.verdict.CheckResults;
import dev.millrace.pipeline.verdict.TableVerdict;
import dev.millrace.pipeline.verdict.Verdict;
import dev.millrace.pipeline.verdict.Verdicts;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.connect.errors.ConnectException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The verdicts at the end of a run.
 *
 * @param failedChecks a line for each, with its first rows
 * @param checkWarnings the same for the checks that only warn
 */
public record LastVerdicts(List<TableVerdict> tables, List<String> failedChecks, List<String> checkWarnings) {

    private static final Logger LOG = LoggerFactory.getLogger(LastVerdicts.class);

    /** For a run that has processed all its input. Waits for the brokers. */
    public static LastVerdicts atEnd(ConnectWorker worker, Map<String, Map<String, String>> parts, boolean hasLetters) {
        Map<String, List<Problem>> findings = new HashMap<>();
        parts.forEach((name, config) -> {
            List<Problem> found = new ArrayList<>(CheckResults.read(worker, config));
            found.addAll(DueRepairs.of(worker.worker().storage().activities(), name));
            if (hasLetters && !DeadLetterSettings.topicOf(config).isEmpty()) {
                found.addAll(LetterWatch.count(worker, name));
            }
            findings.put(name, found);
        });
        return of(worker.worker(), findings, findings.values().stream().flatMap(List::stream));
    }

    /**
     * Writes the time of each current table into its target. A refusal only goes to the log, as in a run without an end.
     *
     * @param startedMs the start of the run, after which its sources were read
     */
    public void writeFreshness(ConnectWorker worker, long startedMs) {
        Map<String, Map<String, Long>> bySink = tables.stream()
                .filter(table -> table.verdict() == Verdict.CURRENT)
                .collect(Collectors.groupingBy(
                        TableVerdict::part, Collectors.toMap(TableVerdict::name, table -> startedMs)));
        bySink.forEach((sink, asOfMs) -> {
            try {
                OpenSink.writeFreshness(worker.worker(), worker.config(sink), asOfMs);
            } catch (ConnectException e) {
                LOG.info(
                        "The freshness of tables is not written: connector={} error={}",
                        sink,
                        worker.worker().secrets().hide(e.toString()));
            }
        });
    }

    /** For a run that is stopped. Its brokers may be gone, so the last known findings count. */
    public static LastVerdicts atStop(RunningWorker worker, Set<String> parts) {
        return of(worker, Map.of(), findings(worker, parts).stream());
    }

    /** Returns the failed checks and pending letters of a run without an end. */
    public static List<Problem> findings(RunningWorker worker, Set<String> parts) {
        return parts.stream()
                .flatMap(part -> worker.storage().activities().findings(part).stream())
                .filter(found -> found.code() != Code.UNVERIFIED)
                .toList();
    }

    private static LastVerdicts of(RunningWorker worker, Map<String, List<Problem>> atEnd, Stream<Problem> found) {
        List<Problem> checks =
                found.filter(problem -> problem.code() == Code.FAILED_CHECK).toList();
        return new LastVerdicts(
                Verdicts.tablesOf(worker, worker.localDeployment(), atEnd, System.currentTimeMillis()),
                checks.stream()
                        .filter(check -> !check.isWarning())
                        .map(Problem::toString)
                        .toList(),
                checks.stream()
                        .filter(Problem::isWarning)
                        .map(Problem::toString)
                        .toList());
    }
}
