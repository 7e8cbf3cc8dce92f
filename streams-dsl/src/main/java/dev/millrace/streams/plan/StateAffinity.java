package dev.millrace.streams.plan;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Moves tasks without an owner to the members that have most of their state, as far as the placement stays as even as it is. */
public final class StateAffinity {

    private final Map<String, Set<TaskId>> placed = new TreeMap<>();
    private final Set<TaskId> owned;
    private final Map<String, Map<TaskId, Long>> offsets;

    private StateAffinity(Set<TaskId> owned, Map<String, Map<TaskId, Long>> offsets) {
        this.owned = owned;
        this.offsets = offsets;
    }

    /**
     * Returns the improved placement.
     *
     * @param owned the tasks that run somewhere, which keep their place
     * @param offsets by member, the changelog offsets of each task that its local state covers
     */
    public static Map<String, Set<TaskId>> improve(
            Map<String, Set<TaskId>> placement, Set<TaskId> owned, Map<String, Map<TaskId, Long>> offsets) {
        var affinity = new StateAffinity(owned, offsets);
        placement.forEach((member, tasks) -> affinity.placed.put(member, new TreeSet<>(tasks)));
        // Each move raises the sum of the covered offsets, so the loop ends.
        boolean moved = true;
        while (moved) {
            moved = false;
            for (String member : affinity.placed.keySet()) {
                for (TaskId task : affinity.movable(member)) {
                    moved |= affinity.relocate(task, member);
                }
            }
        }
        return affinity.placed;
    }

    private boolean relocate(TaskId task, String from) {
        for (String to : placed.keySet()) {
            long gain = covered(to, task) - covered(from, task);
            if (gain > 0 && moveOrSwap(task, from, to, gain)) {
                return true;
            }
        }
        return false;
    }

    private boolean moveOrSwap(TaskId task, String from, String to, long gain) {
        boolean spreads = staysSpread(task, from, to);
        if (spreads && tasks(to).size() < tasks(from).size()) {
            move(task, from, to);
            return true;
        }
        for (TaskId other : movable(to)) {
            if (gain > covered(to, other) - covered(from, other)
                    && (other.subTopology() == task.subTopology() || (spreads && staysSpread(other, to, from)))) {
                move(task, from, to);
                move(other, to, from);
                return true;
            }
        }
        return false;
    }

    private boolean staysSpread(TaskId task, String source, String target) {
        return ofKind(target, task) < ofKind(source, task);
    }

    private long ofKind(String member, TaskId task) {
        return tasks(member).stream()
                .filter(each -> each.subTopology() == task.subTopology())
                .count();
    }

    private void move(TaskId task, String source, String target) {
        tasks(source).remove(task);
        tasks(target).add(task);
    }

    private List<TaskId> movable(String member) {
        return tasks(member).stream().filter(task -> !owned.contains(task)).toList();
    }

    private Set<TaskId> tasks(String member) {
        return requireNonNull(placed.get(member));
    }

    private long covered(String member, TaskId task) {
        return Math.max(0, offsets.getOrDefault(member, Map.of()).getOrDefault(task, 0L));
    }
}
