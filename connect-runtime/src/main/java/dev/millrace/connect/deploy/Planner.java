package dev.millrace.connect.deploy;

import static dev.millrace.connect.secret.LiteralSecrets.HIDDEN;

import dev.millrace.connect.deploy.ApplyRequest.Flag;
import dev.millrace.connect.deploy.Change.Action;
import dev.millrace.connect.deploy.ConnectCluster.Deployed;
import dev.millrace.connect.deploy.ConnectCluster.Owner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Decides the steps from a cluster's connectors to the wanted ones, and validates them. Writes nothing. */
final class Planner {

    private final ConnectCluster cluster;
    private final Map<String, Owner> owners;
    private final Consumer<Problem> problems;

    Planner(ConnectCluster cluster, Consumer<Problem> problems) {
        this.cluster = cluster;
        this.owners = new TreeMap<>(cluster.owners());
        this.problems = problems;
    }

    /** Returns the steps of a request. Deletions come last, so that an earlier failure deletes nothing. */
    List<Step> steps(ApplyRequest request) {
        List<Step> steps = new ArrayList<>();
        request.connectors().forEach(wanted -> steps.add(step(request, wanted)));
        steps.addAll(
                deletions(request.has(Flag.REPLACE) ? others(request) : PruneRules.select(request, owners, problems)));
        return steps;
    }

    private List<String> others(ApplyRequest request) {
        var others = new TreeSet<>(cluster.names());
        request.connectors().forEach(wanted -> others.remove(wanted.name()));
        return List.copyOf(others);
    }

    List<Step> deletions(List<String> names) {
        List<Step> steps = new ArrayList<>();
        for (String name : new LinkedHashSet<>(names)) {
            cluster.connector(name)
                    .ifPresentOrElse(
                            present -> steps.add(new Step(
                                    new Change(
                                            name,
                                            Action.DELETE,
                                            present.state(),
                                            List.of(),
                                            Change.Outcome.NOT_APPLIED),
                                    present,
                                    null,
                                    owner(name))),
                            () -> problems.accept(
                                    Problem.error(name, "", "no such connector: millrace get lists them")));
        }
        return steps;
    }

    private Step step(ApplyRequest request, ApplyRequest.Wanted wanted) {
        String name = wanted.name();
        Deployed before = cluster.connector(name).orElse(null);
        Map<String, String> present = before == null ? Map.of() : before.config();
        var after = new Deployed(keepHidden(wanted, present), before == null ? wanted.initialState() : before.state());
        List<Change.Setting> settings = Change.Setting.between(present, after.config(), cluster::mask);
        Action action = before == null ? Action.CREATE : settings.isEmpty() ? adoption(request, name) : Action.UPDATE;
        String owner = owner(name);
        if (action != Action.NONE
                && owner != null
                && !owner.equals(request.deployment())
                && !request.has(Flag.TAKE_OVER)) {
            problems.accept(Problem.error(
                    name,
                    "",
                    "belongs to deployment " + owner + ": pass --deployment " + owner
                            + " or --take-over, or rename the connector"));
        }
        if (action.writesConfig() && !request.has(Flag.VALIDATED)) {
            cluster.validate(name, after.config())
                    .forEach(problem -> problems.accept(problem.judged(request.has(Flag.STRICT))));
        }
        return new Step(
                new Change(name, action, after.state(), settings, Change.Outcome.NOT_APPLIED),
                before,
                after,
                request.deployment() == null ? owner : request.deployment());
    }

    private Action adoption(ApplyRequest request, String name) {
        return request.deployment() == null || new Owner(request.deployment(), false).equals(owners.get(name))
                ? Action.NONE
                : Action.ADOPT;
    }

    private @Nullable String owner(String name) {
        Owner owner = owners.get(name);
        return owner == null ? null : owner.deployment();
    }

    /** Replaces the masked values of an exported config by the present ones. */
    private Map<String, String> keepHidden(ApplyRequest.Wanted wanted, Map<String, String> present) {
        Map<String, String> masked = cluster.mask(present);
        Map<String, String> config = new TreeMap<>(wanted.config());
        wanted.config().forEach((setting, value) -> {
            String stored = present.get(setting);
            if (stored != null && value.equals(masked.get(setting))) {
                config.put(setting, stored);
            } else if (value.contains(HIDDEN) && holdsSecret(wanted.config(), setting)) {
                problems.accept(
                        Problem.error(
                                wanted.name(),
                                setting,
                                setting + " contains " + HIDDEN
                                        + " and matches no stored value: write the secret, or a reference to a config provider"));
            }
        });
        return config;
    }

    /** In other settings, such as the replacement of a masked field, the marker is an ordinary value. */
    private boolean holdsSecret(Map<String, String> config, String setting) {
        Map<String, String> probe = new HashMap<>(config);
        probe.replaceAll((name, value) -> value.replace(HIDDEN, "probe"));
        return !Objects.equals(probe.get(setting), cluster.mask(probe).get(setting));
    }
}
