package dev.millrace.connect.deploy.history;

import dev.millrace.connect.deploy.ApplyReport;
import dev.millrace.connect.deploy.ApplyRequest;
import dev.millrace.connect.deploy.ApplyRequest.Flag;
import dev.millrace.connect.deploy.ApplyRequest.Wanted;
import dev.millrace.connect.deploy.ConnectCluster;
import dev.millrace.connect.deploy.ConnectCluster.Owner;
import dev.millrace.connect.deploy.Diagnostic;
import dev.millrace.connect.deploy.Rollout;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Restores a connector or a whole deployment from the history, also a deleted one. */
public final class Rollback {
    private final ConnectCluster cluster;
    private final Inventory inventory;
    private final History history;
    private final Options options;

    /**
     * @param discardState whether a job may leave state behind that its earlier version does not use
     * @param recompute whether the state of the jobs is cleared before, so that a dry run need not check it
     */
    public record Options(boolean dryRun, boolean discardState, boolean recompute) {}

    public Rollback(ConnectCluster cluster, Inventory inventory, Options options) {
        this.cluster = cluster;
        this.inventory = inventory;
        this.history = inventory.history();
        this.options = options;
    }

    /**
     * Restores a revision. Empty if there is no such revision.
     *
     * @param number null for the newest revision that differs from the present config
     */
    public Optional<ApplyReport> connector(String name, @Nullable Integer number) {
        return history.revisions(name).stream()
                .filter(revision -> number == null ? !inventory.has(name, revision) : revision.number() == number)
                .reduce((older, newer) -> newer)
                .map(revision -> Rollout.rollback(
                        cluster,
                        request(history.newest(name).orElseThrow().deployment(), List.of(wanted(name, revision)))));
    }

    /**
     * Restores all parts of a rollout, and deletes the deployment's others. Empty if there is no such rollout.
     *
     * @param number null for the newest rollout that has parts and differs from the present ones
     */
    public Optional<ApplyReport> deployment(String name, @Nullable Integer number) {
        return history.rollouts(name).stream()
                .filter(rollout -> number == null
                        ? !rollout.parts().isEmpty() && !isPresent(name, rollout)
                        : rollout.number() == number)
                .reduce((older, newer) -> newer)
                .map(rollout -> restore(name, rollout));
    }

    private boolean isPresent(String deployment, DeploymentRevision rollout) {
        return inventory
                        .parts(deployment, inventory.connectors().keySet())
                        .keySet()
                        .equals(rollout.parts().keySet())
                && rollout.parts().entrySet().stream()
                        .allMatch(part -> history.revision(part.getKey(), part.getValue())
                                .filter(revision -> inventory.has(part.getKey(), revision))
                                .isPresent());
    }

    private ApplyReport restore(String deployment, DeploymentRevision rollout) {
        List<Diagnostic> problems = new ArrayList<>();
        if (rollout.parts().isEmpty()) {
            problems.add(Diagnostic.error(
                    "",
                    "",
                    "rollout " + rollout.number() + " has left " + deployment
                            + " without parts: name another, or use millrace delete"));
        }
        Map<String, Owner> owners = inventory.owners();
        List<Wanted> parts = new ArrayList<>();
        rollout.parts().forEach((name, number) -> {
            Owner owner = owners.get(name);
            Revision revision = history.revision(name, number).orElse(null);
            if (revision == null) {
                problems.add(Diagnostic.error(
                        name,
                        "",
                        "its config of rollout " + rollout.number()
                                + " has left the history: name a later rollout, or apply the files"));
            } else if (owner != null && !owner.deployment().equals(deployment)) {
                problems.add(Diagnostic.error(
                        name,
                        "",
                        "belongs to deployment " + owner.deployment()
                                + ": delete it there, or apply the files with --take-over"));
            } else {
                parts.add(wanted(name, revision));
            }
        });
        if (!problems.isEmpty()) {
            return new ApplyReport(List.of(), Map.of(), problems);
        }
        return Rollout.restore(cluster, request(deployment, parts), rollout.number());
    }

    /** A deleted connector comes back in its last state. */
    private Wanted wanted(String name, Revision revision) {
        Map<String, String> config = inventory.forms().revealed(revision.config());
        return new Wanted(
                name,
                options.discardState() ? cluster.discardingState(config) : config,
                history.newest(name).orElseThrow().state(),
                revision.claims());
    }

    private ApplyRequest request(@Nullable String deployment, List<Wanted> connectors) {
        Set<Flag> flags = options.dryRun() && options.recompute()
                ? Set.of(Flag.DRY_RUN, Flag.RECOMPUTE)
                : Flag.dryRunIf(options.dryRun());
        return new ApplyRequest(deployment, connectors, List.of(), flags);
    }
}
