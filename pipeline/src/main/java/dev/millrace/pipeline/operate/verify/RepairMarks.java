package dev.millrace.pipeline.operate.verify;

import static dev.millrace.pipeline.verdict.Verdict.FAILING;
import static dev.millrace.pipeline.verdict.Verdict.INCOMPLETE;
import static java.util.Objects.requireNonNull;

import dev.millrace.connect.worker.RunningWorker;
import dev.millrace.connect.worker.storage.DueRepairs;
import dev.millrace.connect.worker.storage.Futures;
import dev.millrace.pipeline.verdict.TableVerdict;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes the verdicts on tables agree with a comparison: a table with differences needs a repair, until a later comparison finds none. Differences
 * that another cause explains, such as dead letters, end with that cause.
 *
 * @param verdicts the present ones on the pipeline's tables
 * @param isWhole whether all tables were compared
 * @param letters counts the pending dead letters of the sources and sinks, each of which explains one difference
 */
record RepairMarks(RunningWorker worker, List<TableVerdict> verdicts, boolean isWhole, LongSupplier letters) {
    void update(SinkCheck sink) {
        String part = sink.findings.part;
        long wrong = sink.findings.sum(Findings.Table::wrong);
        boolean exceedsLetters = wrong > 0 && wrong > letters.getAsLong();
        Set<String> explained = explained()
                .filter(table -> table.part().equals(part))
                .filter(table -> !exceedsLetters || table.verdict() != INCOMPLETE)
                .map(TableVerdict::name)
                .collect(Collectors.toSet());
        update(sink.findings, sink.compared(), explained, repairOf(part), topic -> !sink.fromTopics.contains(topic));
    }

    /** For the topics of a job or source. */
    void update(Findings findings) {
        Set<String> topics = findings.tables();
        update(
                findings,
                topics.stream().collect(Collectors.toMap(topic -> topic, Set::of)),
                explained().findAny().isPresent() ? topics : Set.of(),
                findings.remedy(),
                topic -> false);
    }

    static String repairOf(String sink) {
        return "verify " + sink + " --repair";
    }

    static Problem differenceIn(String topic, String remedy) {
        return Code.NEEDS_REPAIR.of(
                "A verification has found differences in {}; run millrace {}", Term.table(topic), remedy);
    }

    private Stream<TableVerdict> explained() {
        return verdicts.stream()
                .filter(table -> table.cause() != null
                        && table.verdict() != FAILING
                        && table.cause().code() != Code.LOW_DISK
                        && table.cause().code() != Code.NEEDS_REPAIR);
    }

    /** @param hasReadSource whether a topic's rows were compared with their source. Any other comparison lacks the records that a topic has lost */
    private void update(
            Findings findings,
            Map<String, Set<String>> tablesByTopic,
            Set<String> explained,
            String remedy,
            Predicate<String> hasReadSource) {
        if (findings.hasFailed()) {
            return;
        }
        Set<String> equal = new HashSet<>();
        List<Problem> due = new ArrayList<>();
        tablesByTopic.forEach((topic, tables) -> {
            if (tables.stream().noneMatch(findings::differs)) {
                equal.add(topic);
            } else if (!findings.hasBacklog() && !explained.contains(topic)) {
                due.add(differenceIn(topic, remedy));
            }
        });
        boolean endsAll = isWhole && findings.wrong() == 0;
        Predicate<Problem> hasEnded = problem -> (endsAll || DueRepairs.isAbout(problem, equal))
                && (!problem.code().isLoss()
                        || hasReadSource.test(requireNonNull(problem.subject()).name()));
        Futures.get(
                new DueRepairs(worker.storage()).update(findings.part, hasEnded, due),
                "store the due repairs of " + findings.part);
    }
}
