package dev.millrace.connect.deploy.history;

import dev.millrace.connect.deploy.Cause;
import dev.millrace.connect.deploy.Change.Action;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Groups revisions into rollouts by their times, for the histories of releases that store no rollouts. */
final class InferredRollouts {
    /** A rollout writes its revisions one after the other, when all its configs are written. */
    private static final long GAP_MS_MAX = 1_000;

    /** @param timeMs never less than that of the connector's previous revision, whatever the workers' clocks say */
    private record Entry(String connector, Revision revision, long timeMs, boolean owned) {
        Cause.Kind kind() {
            return revision.action() == Action.NONE ? Cause.Kind.FOUND : Cause.Kind.APPLY;
        }
    }

    private InferredRollouts() {}

    /** Returns the rollouts, oldest first. */
    static List<DeploymentRevision> of(History history, String deployment) {
        List<Entry> entries = new ArrayList<>();
        long completeFromMs = Long.MIN_VALUE;
        for (String connector : history.connectors()) {
            List<Revision> revisions = history.revisions(connector);
            List<Entry> own = entries(connector, revisions, deployment);
            entries.addAll(own);
            // Before its oldest remaining revision, the config of this part is unknown.
            if (!own.isEmpty() && revisions.get(0).number() > 1) {
                completeFromMs = Math.max(completeFromMs, revisions.get(0).timeMs());
            }
        }
        entries.sort(Comparator.comparingLong(Entry::timeMs));

        List<DeploymentRevision> rollouts = new ArrayList<>();
        SortedMap<String, Integer> parts = new TreeMap<>();
        for (List<Entry> group : groups(entries)) {
            for (Entry entry : group) {
                parts.compute(
                        entry.connector(),
                        (name, former) -> entry.owned() ? entry.revision().number() : null);
            }
            Entry last = group.get(group.size() - 1);
            if (last.timeMs() >= completeFromMs) {
                Cause.Kind kind =
                        group.stream().allMatch(entry -> entry.revision().action() == Action.DELETE)
                                ? Cause.Kind.DELETE
                                : last.kind();
                rollouts.add(new DeploymentRevision(
                        rollouts.size() + 1, last.timeMs(), Cause.of(kind), new TreeMap<>(parts)));
            }
        }
        return List.copyOf(rollouts.subList(Math.max(0, rollouts.size() - History.SLOTS), rollouts.size()));
    }

    /** Returns the revisions by which a connector joins the deployment, changes in it, or leaves it. */
    private static List<Entry> entries(String connector, List<Revision> revisions, String deployment) {
        List<Entry> entries = new ArrayList<>();
        long timeMs = Long.MIN_VALUE;
        boolean wasOwned = false;
        for (Revision revision : revisions) {
            timeMs = Math.max(timeMs, revision.timeMs());
            boolean owned = deployment.equals(revision.deployment()) && revision.action() != Action.DELETE;
            if (owned || wasOwned) {
                entries.add(new Entry(connector, revision, timeMs, owned));
            }
            wasOwned = owned;
        }
        return entries;
    }

    private static List<List<Entry>> groups(List<Entry> entries) {
        List<List<Entry>> groups = new ArrayList<>();
        List<Entry> group = new ArrayList<>();
        for (Entry entry : entries) {
            if (!continues(group, entry)) {
                group = new ArrayList<>();
                groups.add(group);
            }
            group.add(entry);
        }
        return groups;
    }

    private static boolean continues(List<Entry> group, Entry next) {
        if (group.isEmpty()) {
            return false;
        }
        Entry last = group.get(group.size() - 1);
        return next.timeMs() - last.timeMs() <= GAP_MS_MAX
                && next.kind() == last.kind()
                && group.stream().noneMatch(entry -> entry.connector().equals(next.connector()));
    }
}
