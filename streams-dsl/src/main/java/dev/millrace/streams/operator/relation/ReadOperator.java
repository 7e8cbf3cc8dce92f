package dev.millrace.streams.operator.relation;

import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.Stepping;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.plan.relation.Rows;
import dev.millrace.streams.record.RelationBatch;
import dev.millrace.streams.record.UnfitValueException;
import dev.millrace.streams.record.stored.SortKeys;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Makes changes of a topic's records. A record's key becomes the last column, and a tombstone a removal that has no other. */
final class ReadOperator extends Operator {

    private final boolean keyed;
    private final int width;
    private final SeenColumns columns;

    ReadOperator(OperatorSetup setup, RelationStep.Read step) {
        super(setup);
        this.keyed = step.keyed();
        this.width = step.columns().size();
        this.columns = new SeenColumns(setup, step.columns(), step.sparse());
    }

    @Override
    public void process(@Nullable Object key, @Nullable Object value, long timestampMs) {
        // Headers describe the input's table, not a result's.
        context.setOrigin(context.origin().withHeaders(null));
        if (keyed && key != null) {
            byte[] id = SortKeys.of(Arrays.asList((Object[]) key));
            forward(
                    value == null ? -1L : 1L,
                    value == null ? new Object[] {id} : Rows.append(checked((Object[]) value), id),
                    timestampMs);
        } else if (keyed && value != null) {
            throw new UnfitValueException("the record has no key, which a row of a changing table needs");
        } else if (value != null) {
            forward(1L, checked((Object[]) value), timestampMs);
        }
    }

    @Override
    public boolean processBatch(RelationBatch batch) {
        return !keyed && columns.wereAllPresent() && forwardBatch(batch);
    }

    /**
     * Checks the columns of a row. That of an unreadable record says nothing about them. In a step, a table's row that lacks some becomes such a
     * row, with their names as its reason, since the table may get them back before any result is sent.
     */
    private @Nullable Object[] checked(@Nullable Object[] row) {
        try {
            return row.length > width && row[width] instanceof String ? row : columns.check(row);
        } catch (LostColumnsException e) {
            if (keyed && context.stepping() != Stepping.NONE) {
                return Rows.append(new Object[width], e.columns);
            }
            throw new UnfitValueException(e.getMessage()
                    + ": change the query to the source's present columns, and apply the pipeline with --recompute");
        }
    }
}
