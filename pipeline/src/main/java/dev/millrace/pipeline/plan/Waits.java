package dev.millrace.pipeline.plan;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;

/**
 * The order in which the parts of a pipeline wait for each other. It may have cycles.
 *
 * @param direct returns the parts that a part itself waits for
 */
record Waits(Function<String, Collection<String>> direct) {

    /** Returns whether a part is the other part, or waits for it through any number of parts. */
    boolean leadsTo(String part, String other) {
        return leadsTo(part, other, new HashSet<>());
    }

    private boolean leadsTo(String part, String other, Set<String> visited) {
        return part.equals(other)
                || (visited.add(part) && direct.apply(part).stream().anyMatch(next -> leadsTo(next, other, visited)));
    }
}
