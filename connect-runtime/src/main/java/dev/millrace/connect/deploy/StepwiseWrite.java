package dev.millrace.connect.deploy;

import dev.millrace.connect.deploy.Change.Outcome;
import dev.millrace.connect.deploy.ConnectCluster.Deployed;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/** Writes a rollout without a transaction: its steps in order, and their undo in reverse order when one fails. */
public final class StepwiseWrite {
    private final StepwiseCluster cluster;
    private final List<Diagnostic> problems = new ArrayList<>();
    private final Map<String, Outcome> outcomes = new HashMap<>();

    private StepwiseWrite(StepwiseCluster cluster) {
        this.cluster = cluster;
    }

    public static WriteResult run(StepwiseCluster cluster, List<Step> changes) {
        var write = new StepwiseWrite(cluster);
        if (write.attempt("", "no connector was changed", () -> cluster.saveBefore(changes))
                && write.write(changes.stream().filter(Step::writesConfig).toList())
                && write.attempt("", "the history lacks these changes", () -> cluster.saveAfter(changes))) {
            return WriteResult.of(changes, Outcome.APPLIED, List.of());
        }
        return new WriteResult(write.outcomes, write.problems);
    }

    private boolean write(List<Step> steps) {
        Deque<Step> begun = new ArrayDeque<>();
        for (Step step : steps) {
            begun.push(step);
            if (!attempt(
                    step.connector(),
                    "the change failed",
                    () -> move(step.connector(), step.before(), step.after(), Outcome.APPLIED))) {
                begun.forEach(done -> attempt(done.connector(), "the undo failed", () -> undo(done)));
                return false;
            }
        }
        return true;
    }

    private void undo(Step step) {
        Outcome outcome = outcomes.get(step.connector());
        // A write whose answer was lost may have taken effect.
        if (outcome == Outcome.APPLIED || (outcome == Outcome.UNKNOWN && holds(step.connector(), step.after()))) {
            move(step.connector(), step.after(), step.before(), Outcome.UNDONE);
        }
    }

    private void move(String name, @Nullable Deployed from, @Nullable Deployed to, Outcome reached) {
        if (!holds(name, from)) {
            throw new ConnectException("another client has changed the connector meanwhile");
        }
        Outcome previous = outcomes.getOrDefault(name, Outcome.NOT_APPLIED);
        outcomes.put(name, Outcome.UNKNOWN);
        try {
            if (to == null) {
                cluster.delete(name);
            } else if (from == null) {
                cluster.create(name, to);
            } else {
                cluster.update(name, to.config());
            }
        } catch (RuntimeException e) {
            if (cluster.isRefusal(e)) {
                outcomes.put(name, previous);
            }
            throw e;
        }
        outcomes.put(name, reached);
    }

    private boolean holds(String name, @Nullable Deployed expected) {
        return Objects.equals(Step.config(cluster.connector(name).orElse(null)), Step.config(expected));
    }

    private boolean attempt(String connector, String consequence, Runnable action) {
        try {
            action.run();
            return true;
        } catch (RuntimeException e) {
            problems.add(Diagnostic.failure(connector, consequence, e));
            return false;
        }
    }
}
