package dev.millrace.connector.iceberg.table;

import dev.millrace.connector.iceberg.index.Effect;
import dev.millrace.connector.iceberg.type.Columns;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A change of a table's rows.
 *
 * @param key the places of the columns by which it finds earlier rows; none for {@link Effect#ADD}
 * @param row a value for each column. A delete needs only those of its key
 * @param staying the least number of equal rows after a {@link Effect#DELETE_ONE}
 */
public record Change(
        Columns columns,
        Effect effect,
        List<Integer> key,
        @Nullable Object[] row,
        long staying) {}
