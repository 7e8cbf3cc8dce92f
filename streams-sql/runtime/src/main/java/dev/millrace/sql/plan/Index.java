package dev.millrace.sql.plan;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Has the rows of its input, and finds them by a key. A join with only projections and filters between it and an index reads the rows of that side
 * there, and stores none of them.
 *
 * @param stored whether the index has a store. Otherwise it reads its input's store: that of a table with these keys, or of an aggregate whose groups
 *     begin with them
 */
public record Index(Node input, List<Integer> keys, boolean stored) implements Node.Unary {

    /** Returns the index that one side of a join reads; null if there is none. */
    public static @Nullable Index below(Node side) {
        return switch (side) {
            case Index index -> index;
            case Node.Project _, Node.Filter _ -> below(side.inputs().getFirst());
            default -> null;
        };
    }
}
