package dev.millrace.pipeline.verdict;

import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.answer.StatusDetails;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Gathers the causes in one part, and gives each problem to the tables that it concerns. */
final class Causes {

    /** Those that spoil tables although their part works. */
    private static final Set<Code> FINDINGS = Set.of(
            Code.DEAD_LETTERS,
            Code.UNVERIFIED,
            Code.NEEDS_REPAIR,
            Code.LOST_RECORDS,
            Code.LOST_BEGINNING,
            Code.OUTDATED_PLAN,
            Code.FAILED_CHECK);

    private final StatusDetails details;
    private final PartTopics topics;
    private final Set<String> tables;
    private final Map<String, Cause> byTopic = new HashMap<>();
    private @Nullable Cause ofAll;

    /** @param tables those of a sink, or the checks of a job */
    Causes(StatusDetails details, PartTopics topics, Set<String> tables) {
        this.details = details;
        this.topics = topics;
        this.tables = tables;
    }

    @Nullable
    Cause ofAll() {
        return ofAll;
    }

    Map<String, Cause> byTopic() {
        return byTopic;
    }

    void put(String topic, Cause cause) {
        byTopic.put(topic, cause);
    }

    void addForAll(Cause cause) {
        ofAll = ofAll == null ? cause : ofAll.worse(cause);
    }

    /** Adds the problems in the part's status: those that the workers have found or stored, and the present doubts of a source. */
    void addFindings() {
        details.connector().activity().problems().stream()
                .filter(problem -> FINDINGS.contains(problem.code()) && !problem.isWarning())
                .forEach(this::add);
        details.tasks().stream()
                .flatMap(task -> task.activity().problems().stream())
                .filter(problem -> problem.code() == Code.UNCERTAIN_ROWS)
                .forEach(this::add);
    }

    void add(Problem found) {
        if (found.code() == Code.FAILED_CHECK && found.isWarning()) {
            return;
        }
        String subject = found.subject() == null ? "" : found.subject().name();
        String refill = found.code().isLoss() ? topics.refill().apply(subject) : null;
        if (found.code() == Code.LOST_BEGINNING && refill == null) {
            return; // A topic from outside is a source itself, and owes a new reader none of its deleted records.
        }
        if (found.code() == Code.OUTDATED_PLAN && ofAll != null && ofAll.code() == Code.BAD_ROW) {
            // The job has stopped at a value of the new type, so the row is not to blame.
            ofAll = new Cause(Verdict.STOPPED, details.name(), found.code(), found.toString());
        }
        Cause cause = causeOf(refill == null ? found : found.withText(found, ": ", refill));
        boolean isOwn = tables.contains(subject) || topics.outputs().contains(subject);
        List<String> concerned = isOwn ? List.of(subject) : topics.viewsThatRead(subject);
        concerned.forEach(topic -> byTopic.merge(topic, cause, Cause::worse));
        boolean isOfFormerTable =
                details.type() == ConnectorType.SINK && topics.gone().contains(subject);
        if (concerned.isEmpty() && !isOfFormerTable) {
            addForAll(cause);
        }
    }

    /** The texts of failed checks and of warnings may quote rows. */
    private Cause causeOf(Problem found) {
        String part = details.name();
        return switch (found.code()) {
            case FAILED_CHECK ->
                new Cause(
                        Verdict.FAILING,
                        part,
                        found.code(),
                        part + (found.subject() == null ? " has results that can't be read" : " has found rows"));
            case UNCERTAIN_ROWS ->
                new Cause(
                        Verdict.INCOMPLETE,
                        part,
                        found.code(),
                        part + " may have missed rows or values; see millrace describe " + part);
            case UNVERIFIED ->
                new Cause(
                        Verdict.LOADING,
                        part,
                        null,
                        part
                                + (details.type() == ConnectorType.JOB
                                        ? " has yet to compute it"
                                        : " has yet to look for outdated rows in its target"));
            default -> new Cause(Verdict.INCOMPLETE, part, found.code(), found.toString());
        };
    }
}
