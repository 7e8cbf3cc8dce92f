package dev.millrace.streams.operator.relation;

import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.relation.store.RowBag;
import dev.millrace.streams.operator.relation.store.RowStore;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.plan.relation.JoinInput;
import dev.millrace.streams.plan.relation.Rows;
import dev.millrace.streams.record.BatchColumn;
import dev.millrace.streams.record.RelationBatch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/** Joins each row with the present rows of an index, and keeps nothing. */
final class LookupOperator extends RelationOperator {

    private final RelationStep.Lookup step;
    private final RowStore index;
    private boolean matched;

    LookupOperator(OperatorSetup setup, RelationStep.Lookup step) {
        super(setup);
        this.step = step;
        this.index = StatefulOperator.storeOf(step.index(), setup);
    }

    @Override
    void onChange(@Nullable Object[] row, long weight, long timestampMs) {
        matched = false;
        if (step.left().canMatch(row)) {
            IndexOperator.bag(index, row, step.left().keys()).scan(partner -> {
                @Nullable Object[] pair = Rows.concat(row, partner.row());
                if (matches(step.condition(), pair, weight)) {
                    matched = true;
                    send(pair, Math.multiplyExact(weight, partner.copies), timestampMs);
                }
                return true;
            });
        }
        if (!matched && step.left().alone() == JoinInput.Alone.UNMATCHED) {
            send(Rows.concat(row, new Object[step.rightWidth()]), weight, timestampMs);
        } else if (!matched) {
            context.dropped(
                    name, false, Arrays.asList(Rows.select(row, step.left().keys())), Arrays.asList(row), timestampMs);
        }
    }

    /** Takes a batch if each row has exactly one result, as with a foreign key. That bounds the work, and a dropped row is reported with its record. */
    @Override
    public boolean processBatch(RelationBatch batch) {
        if (step.condition() != null) {
            return false;
        }
        JoinInput left = step.left();
        int[] keys = IntStream.concat(Arrays.stream(left.keys()), Arrays.stream(left.required()))
                .distinct()
                .toArray();
        @Nullable Object[] row = new Object[left.width()];
        @Nullable Object[][] joined = new Object[step.rightWidth()][batch.size()];
        for (int at = 0; at < batch.size(); at++) {
            batch.copyRow(at, keys, row);
            RowBag partners = left.canMatch(row) ? IndexOperator.bag(index, row, left.keys()) : null;
            // Rows with one key share an inline partner. Any other would be copied for each of them.
            if (partners != null && partners.size() == 1 && partners.isInline()) {
                @Nullable
                Object[] partner =
                        Objects.requireNonNull(partners.first(Bytes.EMPTY)).row();
                for (int column = 0; column < joined.length; column++) {
                    joined[column][at] = partner[column];
                }
            } else if ((partners != null && partners.size() > 0) || left.alone() != JoinInput.Alone.UNMATCHED) {
                return false;
            }
        }
        List<BatchColumn> columns = new ArrayList<>(batch.columns());
        for (@Nullable Object[] values : joined) {
            columns.add(BatchColumn.of(values));
        }
        return forwardBatch(batch.with(columns));
    }
}
