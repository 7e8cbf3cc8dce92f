package dev.millrace.connect.deploy;

import dev.millrace.connect.deploy.Change.Outcome;
import dev.millrace.connect.deploy.ConnectCluster.Deployed;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/** Runs one request: validates all steps, writes them in order, and undoes them in reverse order when one fails. */
public final class Rollout {
    private final ConnectCluster cluster;
    private final List<Problem> problems = new ArrayList<>();
    private final Map<String, Outcome> topics = new LinkedHashMap<>();
    private final Map<String, Outcome> outcomes = new HashMap<>();

    private Rollout(ConnectCluster cluster) {
        this.cluster = cluster;
    }

    public static ApplyReport apply(ConnectCluster cluster, ApplyRequest request) {
        var rollout = new Rollout(cluster);
        return rollout.run(
                new Planner(cluster, rollout.problems::add).steps(request),
                cluster.missingTopics(request.topics(), rollout.problems::add),
                request.has(ApplyRequest.Flag.DRY_RUN));
    }

    public static ApplyReport delete(ConnectCluster cluster, List<String> names, boolean dryRun) {
        var rollout = new Rollout(cluster);
        return rollout.run(new Planner(cluster, rollout.problems::add).deletions(names), List.of(), dryRun);
    }

    private ApplyReport run(List<Step> steps, List<ApplyRequest.Topic> missing, boolean dryRun) {
        missing.forEach(topic -> topics.put(topic.name(), Outcome.NOT_APPLIED));
        List<Step> changes = steps.stream()
                .filter(step -> step.change().action() != Change.Action.NONE)
                .toList();
        List<Step> writes = steps.stream()
                .filter(step -> step.change().action().writesConfig())
                .toList();
        if (!dryRun && problems.stream().noneMatch(Problem::blocks) && prepare(writes, missing) && write(writes)) {
            changes.forEach(this::save);
        }
        return new ApplyReport(
                steps.stream()
                        .map(step -> step.change().with(outcomes.getOrDefault(step.connector(), Outcome.NOT_APPLIED)))
                        .toList(),
                topics,
                problems);
    }

    private boolean prepare(List<Step> writes, List<ApplyRequest.Topic> missing) {
        return attempt("", "no connector was changed", () -> {
            writes.forEach(step -> cluster.saveBefore(step.connector()));
            for (ApplyRequest.Topic topic : missing) {
                topics.put(topic.name(), Outcome.UNKNOWN);
                cluster.createTopic(topic);
                topics.put(topic.name(), Outcome.APPLIED);
            }
        });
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
        return cluster.connector(name)
                .map(Deployed::config)
                .equals(Optional.ofNullable(expected).map(Deployed::config));
    }

    private void save(Step step) {
        if (attempt(
                step.connector(),
                "the history lacks this change",
                () -> cluster.saveAfter(step.change(), step.deployment()))) {
            outcomes.put(step.connector(), Outcome.APPLIED);
        }
    }

    private boolean attempt(String connector, String failure, Runnable action) {
        try {
            action.run();
            return true;
        } catch (RuntimeException e) {
            problems.add(Problem.error(
                    connector, "", failure + ": " + Objects.requireNonNullElse(e.getMessage(), e.toString())));
            return false;
        }
    }
}
