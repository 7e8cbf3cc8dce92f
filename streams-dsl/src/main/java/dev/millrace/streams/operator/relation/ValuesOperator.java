package dev.millrace.streams.operator.relation;

import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.relation.store.StoreEntry;
import dev.millrace.streams.plan.RelationStep;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Sends constant rows in the first commit of the first task. */
final class ValuesOperator extends StatefulOperator {

    private static final byte[] SENT = {0};

    private List<@Nullable Object[]> unsent;

    ValuesOperator(OperatorSetup setup, RelationStep.Values step) {
        super(setup, step);
        this.unsent = setup.partition() == 0 ? step.rows() : List.of();
    }

    @Override
    void onChange(@Nullable Object[] row, long weight, long timestampMs) {
        // The parent only places the operator.
    }

    @Override
    boolean sendPending(BooleanSupplier timeIsUp) {
        if (!unsent.isEmpty()) {
            StoreEntry.Plain mark = store.entry(SENT, StoreEntry.Plain::new);
            if (mark.row == null) {
                store.set(mark, new Object[0]);
                unsent.forEach(row -> send(row, 1, 0));
            }
            unsent = List.of();
        }
        return true;
    }
}
