package dev.millrace.connect.deploy;

import java.util.List;
import java.util.Map;

/**
 * The result of an {@link ApplyRequest}. Contains no secret.
 *
 * @param topics the missing topics, each with the outcome of its creation
 */
public record ApplyReport(List<Change> changes, Map<String, Change.Outcome> topics, List<Problem> problems) {
    public boolean failed() {
        return problems.stream().anyMatch(Problem::blocks);
    }

    public boolean differs() {
        return !topics.isEmpty() || changes.stream().anyMatch(change -> change.action() != Change.Action.NONE);
    }
}
