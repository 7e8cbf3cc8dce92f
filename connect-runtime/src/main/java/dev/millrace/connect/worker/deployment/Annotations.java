package dev.millrace.connect.worker.deployment;

import dev.millrace.connect.deploy.ConnectCluster;
import dev.millrace.connect.deploy.Deployment;
import dev.millrace.connect.deploy.history.Inventory;
import dev.millrace.connect.plan.Broadcast;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.config.RequestRefusedException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Keeps text with a deployment that workers don't interpret. Its secrets are stored as those of a config are, and routes return
 * only the origins. Any thread.
 */
public record Annotations(ConnectWorker worker) {

    /** Replaces a deployment's annotations. An unchanged web hook is announced too, since the previous request may have ended before that. */
    public void put(String deployment, Map<String, String> annotations) {
        if (replace(deployment, annotations).containsKey(Deployment.NOTIFY)
                || annotations.containsKey(Deployment.NOTIFY)) {
            worker.writable().broadcast(new Broadcast.HooksChanged());
        }
    }

    /** Returns the readable values of one annotation, by deployment. Those of deleted deployments are included. */
    public Map<String, String> values(String annotation) {
        try (var store = new InventoryStore(worker, true)) {
            Inventory inventory = store.inventory();
            return inventory.history().annotated().stream()
                    .filter(name -> inventory.history().annotations(name).containsKey(annotation))
                    .collect(Collectors.toMap(
                            name -> name, name -> read(inventory, name).getOrDefault(annotation, "")));
        }
    }

    /** Returns the former annotations. Writes nothing if they are the same, and have the worker's first key. */
    private Map<String, String> replace(String deployment, Map<String, String> annotations) {
        try (var store = new InventoryStore(worker, true)) {
            Inventory present = store.inventory();
            Map<String, String> before = present.history().annotations(deployment);
            if (annotations.equals(read(present, deployment))
                    && before.equals(store.forms().toStore(before))) {
                return before;
            }
            if (!annotations.containsKey(Deployment.MEMBERS)
                    && present.history().rollouts(deployment).isEmpty()) {
                throw RequestRefusedException.notFound("no deployment " + deployment + ": millrace get lists them");
            }
            if (annotations.containsKey(Deployment.MEMBERS)
                    && present.owners().values().stream()
                            .anyMatch(owner -> owner.deployment().equals(deployment))) {
                throw RequestRefusedException.conflict(
                        "a deployment has the folder's name " + deployment + ": give the file a name:");
            }
            Map<String, String> stored = store.forms().toStore(annotations);
            store.updateHistory(inventory -> inventory.history().setAnnotations(deployment, stored));
            return before;
        }
    }

    /** Returns the deployments that have connectors, and then the other connectors, if there are any. */
    public List<Deployment> deployments() {
        try (var store = new InventoryStore(worker, true)) {
            return deployments(store.inventory());
        }
    }

    /** Like {@link #deployments()}, but takes the worker's copy if it is younger than this and has the present configs. */
    public List<Deployment> deployments(long ageMsMax) {
        long planVersion = worker.worker().storage().plan().image().version();
        return worker.worker().deployments().get(planVersion, worker.clock().millis(), ageMsMax, this::deployments);
    }

    List<Deployment> deployments(Inventory inventory) {
        Map<String, ConnectCluster.Owner> owners = inventory.owners();
        Map<String, List<String>> claims = inventory.claims();
        Deployment local = worker.worker().localDeployment();
        Set<String> localParts = local == null ? Set.of() : local.claims().keySet();
        Map<String, Map<String, List<String>>> owned = new TreeMap<>();
        Map<String, List<String>> unowned = new HashMap<>();
        for (String connector : inventory.connectors().keySet()) {
            if (!localParts.contains(connector)) {
                ConnectCluster.Owner owner = owners.get(connector);
                (owner == null ? unowned : owned.computeIfAbsent(owner.deployment(), name -> new HashMap<>()))
                        .put(connector, claims.getOrDefault(connector, List.of()));
            }
        }
        List<Deployment> all = new ArrayList<>(local == null ? List.of() : List.of(local));
        owned.forEach((name, parts) -> all.add(new Deployment(name, false, parts, read(inventory, name))));
        for (String name : inventory.history().annotated()) {
            Map<String, List<String>> members =
                    owned.containsKey(name) ? Map.of() : membersOf(inventory, name, unowned);
            if (!members.isEmpty()) {
                all.add(new Deployment(name, true, members, read(inventory, name)));
                unowned.keySet().removeAll(members.keySet());
            }
        }
        if (!unowned.isEmpty()) {
            all.add(new Deployment(null, false, unowned, Map.of()));
        }
        return all;
    }

    private static Map<String, List<String>> membersOf(
            Inventory inventory, String name, Map<String, List<String>> unowned) {
        Map<String, List<String>> members = new HashMap<>(unowned);
        members.keySet()
                .retainAll(inventory
                        .history()
                        .annotations(name)
                        .getOrDefault(Deployment.MEMBERS, "")
                        .lines()
                        .collect(Collectors.toSet()));
        return members;
    }

    private static Map<String, String> read(Inventory inventory, String deployment) {
        return inventory.forms().revealed(inventory.history().annotations(deployment));
    }
}
