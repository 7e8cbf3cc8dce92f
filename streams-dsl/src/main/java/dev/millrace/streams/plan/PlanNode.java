package dev.millrace.streams.plan;

import java.util.List;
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
