package dev.millrace.connect.deploy;

import static dev.millrace.connect.secret.LiteralSecrets.HIDDEN;

import dev.millrace.connect.deploy.ApplyRequest.Flag;
import dev.millrace.connect.deploy.Change.Action;
import dev.millrace.connect.deploy.ConnectCluster.Deployed;
import dev.millrace.connect.deploy.ConnectCluster.Owner;
import dev.millrace.connect.job.AbstractJobConnector;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Decides the steps from a cluster's connectors to the wanted ones. Reports only errors, and writes nothing. */
final class Planner {

    private final ConnectCluster cluster;
    private final Map<String, Owner> owners;
    private final Map<String, List<String>> claims;
    private final Consumer<Diagnostic> problems;

    Planner(ConnectCluster cluster, Consumer<Diagnostic> problems) {
        this.cluster = cluster;
        this.owners = new TreeMap<>(cluster.owners());
        this.claims = new TreeMap<>(cluster.claims());
        this.problems = problems;
    }

    List<Step> steps(ApplyRequest request) {
        return steps(
                request,
                request.has(Flag.REPLACE)
                        ? undeclared(cluster.names(), request)
                        : PruneRules.select(request, owners, problems));
    }

    /** Returns the steps after which the request's deployment has exactly its connectors. */
    List<Step> restoration(ApplyRequest request) {
        return steps(request, undeclared(parts(request.deployment()), request));
    }

    List<Step> deletions(List<String> names, List<String> deployments) {
        Set<String> all = new LinkedHashSet<>(names);
        for (String deployment : deployments) {
            List<String> parts = parts(deployment);
            if (parts.isEmpty()) {
                problems.accept(Diagnostic.error(
                        "", "", "no connector in deployment " + deployment + ": millrace get lists the deployments"));
            }
            all.addAll(parts);
        }
        return deletions(all);
    }

    /** Deletions come last, so that an earlier failure deletes nothing. */
    private List<Step> steps(ApplyRequest request, List<String> deleted) {
        List<Step> steps = new ArrayList<>();
        request.connectors().forEach(wanted -> steps.add(step(request, wanted)));
        steps.addAll(deletions(deleted));
        ClaimRules.check(steps, claims, this::owner, problems);
        return steps;
    }

    private List<String> parts(@Nullable String deployment) {
        return owners.keySet().stream()
                .filter(name -> Objects.equals(owner(name), deployment))
                .toList();
    }

    private static List<String> undeclared(Collection<String> names, ApplyRequest request) {
        var others = new TreeSet<>(names);
        request.connectors().forEach(wanted -> others.remove(wanted.name()));
        return List.copyOf(others);
    }

    private List<Step> deletions(Collection<String> names) {
        List<Step> steps = new ArrayList<>();
        for (String name : names) {
            Deployed present = cluster.connector(name).orElse(null);
            if (present == null) {
                problems.accept(Diagnostic.error(name, "", "no such connector: millrace get lists them"));
            } else {
                var change = new Change(
                        name, isJob(present), Action.DELETE, present.state(), List.of(), Change.Outcome.NOT_APPLIED);
                steps.add(new Step(change, present, null, owner(name), owner(name), claims(name)));
            }
        }
        return steps;
    }

    private static boolean isJob(Deployed connector) {
        return connector.config().containsKey(AbstractJobConnector.APPLICATION_ID);
    }

    private Step step(ApplyRequest request, ApplyRequest.Wanted wanted) {
        String name = wanted.name();
        Deployed before = cluster.connector(name).orElse(null);
        Map<String, String> present = before == null ? Map.of() : before.config();
        var after = new Deployed(keepHidden(wanted, present), before == null ? wanted.initialState() : before.state());
        List<Change.Setting> settings = Change.Setting.between(present, after.config(), cluster::mask);
        // An exported config has no claims, and still writes the same topics.
        List<String> claimed = settings.isEmpty() && wanted.claims().isEmpty() ? claims(name) : wanted.claims();
        Action action =
                before == null ? Action.CREATE : settings.isEmpty() ? adoption(request, name, claimed) : Action.UPDATE;
        String owner = owner(name);
        if (action != Action.NONE
                && owner != null
                && !owner.equals(request.deployment())
                && !request.has(Flag.TAKE_OVER)) {
            problems.accept(Diagnostic.error(
                    name,
                    "",
                    "belongs to deployment " + owner + ": pass --deployment " + owner
                            + " or --take-over, or rename the connector"));
        }
        return new Step(
                new Change(name, isJob(after), action, after.state(), settings, Change.Outcome.NOT_APPLIED),
                before,
                after,
                owner,
                request.deployment() == null ? owner : request.deployment(),
                claimed);
    }

    private Action adoption(ApplyRequest request, String name, List<String> claimed) {
        boolean owned = request.deployment() == null || new Owner(request.deployment(), false).equals(owners.get(name));
        return owned && claimed.equals(claims(name)) ? Action.NONE : Action.ADOPT;
    }

    private List<String> claims(String name) {
        return claims.getOrDefault(name, List.of());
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
                        Diagnostic.error(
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
