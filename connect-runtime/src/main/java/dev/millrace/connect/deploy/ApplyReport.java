package dev.millrace.connect.deploy;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The result of an {@link ApplyRequest}. Contains no secret.
 *
 * @param topics the missing topics, each with the outcome of its creation
 * @param repairs the description of each {@link Repair}, with its outcome
 */
public record ApplyReport(
        List<Change> changes,
        Map<String, Change.Outcome> topics,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Change.Outcome> repairs,
        List<Diagnostic> problems) {

    public ApplyReport {
        repairs = repairs == null ? Map.of() : repairs;
    }

    public ApplyReport(List<Change> changes, Map<String, Change.Outcome> topics, List<Diagnostic> problems) {
        this(changes, topics, Map.of(), problems);
    }

    public ApplyReport withProblems(List<Diagnostic> all) {
        return new ApplyReport(changes, topics, repairs, all);
    }

    /** Returns the report with a further problem. */
    public ApplyReport with(Diagnostic problem) {
        return withProblems(Stream.concat(problems.stream(), Stream.of(problem)).toList());
    }

    public boolean failed() {
        return problems.stream().anyMatch(Diagnostic::blocks);
    }

    public boolean differs() {
        return !topics.isEmpty()
                || !repairs.isEmpty()
                || changes.stream().anyMatch(change -> change.action() != Change.Action.NONE);
    }
}
