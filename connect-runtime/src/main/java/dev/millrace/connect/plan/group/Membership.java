package dev.millrace.connect.plan.group;

import dev.millrace.connect.plan.Work;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One worker's side of the group protocol: the work that it may run, and the need for another round. Thread-safe. */
public final class Membership {
    private final String workerId;
    private final String configTopic;
    private final Set<Work> held = new HashSet<>();
    private long planVersion;
    private Set<Work> planned = Set.of();
    private Set<Work> assigned = Set.of();
    private Set<String> workers = Set.of();
    private int generation;
    private boolean inRound;

    /** The state that the leader knows; null if that is uncertain. */
    private @Nullable Announcement announced;

    public Membership(String workerId, String configTopic) {
        this.workerId = workerId;
        this.configTopic = configTopic;
    }

    /** Returns the work that may run. It counts as held until the next call, as does the running work. */
    public synchronized Set<Work> claim(long version, Set<Work> newPlanned, Set<Work> running) {
        planVersion = version;
        planned = newPlanned;
        Set<Work> runnable = runnable();
        held.clear();
        held.addAll(running);
        held.addAll(runnable);
        return runnable;
    }

    private Set<Work> runnable() {
        return assigned.stream().filter(planned::contains).collect(Collectors.toSet());
    }

    public synchronized Announcement announce(long token) {
        // The last grant stays valid during the round, so its work may start at any moment.
        assigned = runnable();
        held.addAll(assigned);
        inRound = true;
        announced = new Announcement(
                workerId, token, configTopic, planVersion, planned, generation, assigned, Set.copyOf(held));
        return announced;
    }

    public synchronized void onGrant(Grant grant, int newGeneration) {
        assigned = grant.assigned();
        workers = grant.workers();
        generation = newGeneration;
        inRound = false;
        // A restarted static member gets its predecessor's grant without a round.
        if (announced != null && announced.token() != grant.token()) {
            announced = null;
        }
    }

    /** Gives up all work, because the group may have assigned it to others. */
    public synchronized void onLost() {
        assigned = Set.of();
        workers = Set.of();
        announced = null;
    }

    /** Returns whether the plan has changed, or work has stopped that another member may wait for. */
    public synchronized boolean needsRound() {
        return announced == null || !planned.equals(announced.planned()) || !held.containsAll(announced.held());
    }

    /** Returns whether a round is under way or needed. */
    public synchronized boolean isRebalancing() {
        return inRound || needsRound();
    }

    /** Returns the ids of all members; empty while this worker is none. */
    public synchronized Set<String> workers() {
        return workers;
    }

    public synchronized int generation() {
        return generation;
    }
}
