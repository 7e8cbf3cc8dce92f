package dev.millrace.sql.optimize;

import dev.millrace.sql.plan.Node;
import java.util.List;
import java.util.function.Function;

/** Applies this package's rewrites in their order. */
public final class JobOptimizer {

    private JobOptimizer() {}

    /**
     * Returns roots with the same rows and columns.
     *
     * @param expires whether the job has a grace period. Its joins then store their own rows, since each drops them at its own time
     * @param uniqueKeys returns the sets of columns in which no two rows of a node are equal
     */
    public static List<Node> apply(
            List<Node> roots, boolean expires, int partitions, Function<Node, List<List<Integer>>> uniqueKeys) {
        List<Node> merged = EarlyAggregation.apply(SharedJoins.merge(roots), uniqueKeys);
        return UnusedColumns.drop(expires ? merged : SharedIndexes.add(merged, partitions == 1));
    }
}
