package dev.millrace.connect.deploy;

import dev.millrace.connect.deploy.ConnectCluster.Owner;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Decides which connectors a request deletes. Refuses requests that look like a wrong path or name. */
final class PruneRules {
    private PruneRules() {}

    static List<String> select(ApplyRequest request, Map<String, Owner> owners, Consumer<Diagnostic> problems) {
        Map<String, Owner> undeclared = new TreeMap<>(owners);
        undeclared.values().removeIf(owner -> !owner.deployment().equals(request.deployment()));
        int owned = undeclared.size();
        request.connectors().forEach(wanted -> undeclared.remove(wanted.name()));
        if (!request.has(ApplyRequest.Flag.PRUNE)) {
            return List.of();
        }
        if (request.deployment() == null) {
            problems.accept(
                    Diagnostic.error(
                            "",
                            "",
                            "--prune deletes only within a named deployment: pass --deployment NAME with every apply of these files"));
        }
        if (owned > 0 && undeclared.size() == owned) {
            problems.accept(Diagnostic.error(
                    "",
                    "",
                    "--prune would delete every connector of deployment " + request.deployment() + " ("
                            + String.join(", ", undeclared.keySet()) + "): check the path, or use millrace delete"));
        }
        undeclared.forEach((name, owner) -> {
            if (owner.drifted()) {
                problems.accept(
                        Diagnostic.error(
                                name,
                                "",
                                "another tool has changed it since the last apply, so --prune does not delete it: use millrace delete, or declare it again"));
            }
        });
        return List.copyOf(undeclared.keySet());
    }
}
