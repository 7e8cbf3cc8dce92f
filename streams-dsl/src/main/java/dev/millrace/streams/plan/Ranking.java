package dev.millrace.streams.plan;

import dev.millrace.streams.kstream.KeyValueMapper;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a {@code topN}.
 *
 * @param grouping null to rank the whole table
 * @param order puts the best value first
 * @param rows the store of all rows, with the serdes of the ranked table
 * @param ranks the store of the result; its key serde is that of the groups
 */
public record Ranking(
        int size,
        @Nullable KeyValueMapper<Object, Object, @Nullable Object> grouping,
        Comparator<Object> order,
        StoreSpec rows,
        StoreSpec ranks) {}
