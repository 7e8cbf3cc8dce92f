package dev.millrace.streams.operator.relation;

import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.relation.store.Member;
import dev.millrace.streams.operator.relation.store.RowBag;
import dev.millrace.streams.operator.relation.store.RowStore;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.plan.relation.Rows;
import dev.millrace.streams.state.table.Cursor;
import java.util.function.Predicate;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/** Passes its rows on, and keeps them by key for the joins that read them. */
final class IndexOperator extends IndexedOperator {

    private final RelationStep.Index step;
    private final byte[] prefix;

    IndexOperator(OperatorSetup setup, RelationStep.Index step) {
        super(setup, step);
        this.step = step;
        this.prefix = store.key(0);
    }

    static RowBag bag(RowStore store, @Nullable Object[] row, int[] keys) {
        return store.bag(store.key(RowStore.NO_DEADLINE, 0, row, keys));
    }

    @Override
    void onChange(@Nullable Object[] row, long weight, long timestampMs) {
        send(row, weight, timestampMs);
        if (step.keepsNulls() || !Rows.hasNull(row, step.keys())) {
            maybeLogNewKeys();
            bag(store, row, step.keys()).add(Member.of(Bytes.EMPTY, row), weight);
        }
        onChangeSent();
    }

    @Override
    boolean scan(byte[] key, int columns, Predicate<Member> visitor) {
        return store.bag(Member.concat(prefix, key)).scan(visitor);
    }

    @Override
    Cursor keys(byte[] from) {
        return store.scanEntries(prefix, from);
    }
}
