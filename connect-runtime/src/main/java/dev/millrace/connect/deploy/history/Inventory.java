package dev.millrace.connect.deploy.history;

import dev.millrace.connect.deploy.Change;
import dev.millrace.connect.deploy.ConnectCluster.Deployed;
import dev.millrace.connect.deploy.ConnectCluster.Owner;
import dev.millrace.connect.deploy.FormerClaims;
import dev.millrace.connect.plan.ConnectorPlan;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The present connectors, with the owners and claims that their history gives them.
 *
 * @param connectors by name, as the config topic stores them
 */
public record Inventory(Map<String, ConnectorPlan> connectors, History history, ConfigForms forms) {
    public Optional<Deployed> connector(String name) {
        return Optional.ofNullable(connectors.get(name))
                .map(plan -> new Deployed(forms.revealed(plan.config()), plan.target()));
    }

    public Map<String, Owner> owners() {
        Map<String, Owner> owners = new HashMap<>();
        connectors
                .keySet()
                .forEach(name -> lastRevision(name).ifPresent(last -> {
                    if (last.deployment() != null) {
                        owners.put(
                                name,
                                new Owner(last.deployment(), last.action() == Change.Action.NONE || !has(name, last)));
                    }
                }));
        return owners;
    }

    public Map<String, List<String>> claims() {
        Map<String, List<String>> claims = new HashMap<>();
        connectors
                .keySet()
                .forEach(name -> lastRevision(name)
                        .filter(last -> !last.claims().isEmpty())
                        .ifPresent(last -> claims.put(name, last.claims())));
        return claims;
    }

    public List<FormerClaims.Entry> formerClaims() {
        return history.connectors().stream()
                .flatMap(name -> history.revisions(name).stream()
                        .filter(revision -> !revision.claims().isEmpty())
                        .map(revision -> new FormerClaims.Entry(
                                name, revision.deployment(), revision.claims(), revision.timeMs())))
                .toList();
    }

    /** Returns the newest revision's number for each of these connectors that a deployment owns. */
    SortedMap<String, Integer> parts(String deployment, Collection<String> names) {
        SortedMap<String, Integer> parts = new TreeMap<>();
        names.forEach(name -> lastRevision(name)
                .filter(last -> deployment.equals(last.deployment()))
                .ifPresent(last -> parts.put(name, last.number())));
        return parts;
    }

    /** Returns the newest revision, unless it is a deletion. */
    Optional<Revision> lastRevision(String name) {
        return history.newest(name).filter(last -> last.action() != Change.Action.DELETE);
    }

    /** Returns whether a connector exists with the config of a revision. */
    boolean has(String name, Revision revision) {
        ConnectorPlan plan = connectors.get(name);
        return plan != null
                && (revision.config().equals(plan.config())
                        || forms.revealed(revision.config()).equals(forms.revealed(plan.config())));
    }
}
