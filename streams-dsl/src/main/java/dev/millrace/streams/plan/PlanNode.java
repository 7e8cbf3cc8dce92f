package dev.millrace.streams.plan;

import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An operator of a topology.
 *
 * @param index its position in the program; parents come before their children
 */
public record PlanNode(int index, String name, Step step, List<PlanNode> parents) {

    /** Returns the parents, and the tables that the operator reads by key. */
    public List<PlanNode> inputs() {
        return Stream.concat(parents.stream(), step.lookups().stream()).toList();
    }

    /** Returns this node and its direct and indirect inputs, back to the topics that they read. */
    public Set<PlanNode> lineage() {
        var found = new LinkedHashSet<>(List.of(this));
        var open = new ArrayDeque<>(found);
        while (!open.isEmpty()) {
            open.remove().inputs().stream().filter(found::add).forEach(open::add);
        }
        return found;
    }

    @Override
    public boolean equals(Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return index;
    }

    @Override
    public String toString() {
        return name;
    }
}
