package dev.millrace.connect.deploy.history;

import static java.util.Objects.requireNonNull;

import dev.millrace.connect.deploy.Cause;
import dev.millrace.connect.deploy.Change.Action;
import dev.millrace.connect.deploy.Step;
import dev.millrace.connect.plan.ConnectorPlan;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds a rollout to the history of its connectors and of their deployments. */
public final class RolloutRecorder {
    private final Inventory inventory;
    private final History history;
    private final List<Step> changes;
    private final long nowMs;

    public RolloutRecorder(Inventory inventory, List<Step> changes, long nowMs) {
        this.inventory = inventory;
        this.history = inventory.history();
        this.changes = changes;
        this.nowMs = nowMs;
    }

    /** Saves the changes of other tools, which the rollout is about to replace. */
    public void saveBefore() {
        Set<String> deployments = deployments();
        deployments.forEach(history::storeInferredRollouts);
        changes.stream().filter(Step::writesConfig).forEach(step -> saveFound(step.connector()));
        for (String deployment : deployments) {
            SortedMap<String, Integer> parts =
                    inventory.parts(deployment, inventory.connectors().keySet());
            List<DeploymentRevision> rollouts = history.rollouts(deployment);
            if (!parts.isEmpty()
                    && (rollouts.isEmpty()
                            || !rollouts.get(rollouts.size() - 1).parts().equals(parts))) {
                history.addRollout(deployment, Cause.of(Cause.Kind.FOUND), parts, nowMs);
            }
        }
    }

    private void saveFound(String name) {
        ConnectorPlan plan = inventory.connectors().get(name);
        Optional<Revision> last = inventory.lastRevision(name);
        if (plan != null && (last.isEmpty() || !inventory.has(name, last.get()))) {
            history.add(
                    name,
                    new Revision(
                            history.nextRevision(name),
                            nowMs,
                            Action.NONE,
                            last.map(Revision::deployment).orElse(null),
                            plan.target(),
                            inventory.forms().toStore(plan.config()),
                            last.map(Revision::claims).orElse(List.of())));
        }
    }

    /** Saves the rollout itself. The inventory may have its configs already. */
    public void saveAfter(Cause cause) {
        Set<String> names = new HashSet<>(inventory.connectors().keySet());
        for (Step step : changes) {
            String name = step.connector();
            names.add(name);
            history.add(
                    name,
                    new Revision(
                            history.nextRevision(name),
                            nowMs,
                            step.change().action(),
                            step.deployment(),
                            step.change().state(),
                            inventory.forms().toStore(config(step)),
                            step.claims()));
        }
        deployments()
                .forEach(
                        deployment -> history.addRollout(deployment, cause, inventory.parts(deployment, names), nowMs));
    }

    private Map<String, String> config(Step step) {
        if (step.after() == null) {
            return history.newest(step.connector()).orElseThrow().config();
        }
        return step.writesConfig()
                ? step.after().config()
                : requireNonNull(
                                inventory.connectors().get(step.connector()),
                                step.connector() + " was deleted meanwhile")
                        .config();
    }

    private Set<String> deployments() {
        return changes.stream()
                .flatMap(step ->
                        Stream.concat(Stream.ofNullable(step.formerDeployment()), Stream.ofNullable(step.deployment())))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
