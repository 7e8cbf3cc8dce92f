package dev.millrace.connect.deploy;

import dev.millrace.connect.deploy.Change.Outcome;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The result of writing the changes of a rollout.
 *
 * @param outcomes by connector; a change that is missing is not applied
 */
public record WriteResult(Map<String, Outcome> outcomes, List<Diagnostic> problems) {
    static final WriteResult NOTHING = new WriteResult(Map.of(), List.of());

    /** Returns the result of a write in which all changes have the same outcome. */
    public static WriteResult of(List<Step> changes, Outcome outcome, List<Diagnostic> problems) {
        return new WriteResult(changes.stream().collect(Collectors.toMap(Step::connector, step -> outcome)), problems);
    }

    public Outcome outcome(String connector) {
        return outcomes.getOrDefault(connector, Outcome.NOT_APPLIED);
    }
}
