package dev.millrace.streams.operator.table;

import dev.millrace.streams.operator.Fold;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.StoredTable;
import dev.millrace.streams.plan.TableStep;
import dev.millrace.streams.state.StateEntry;
import org.jspecify.annotations.Nullable;

/** Aggregates the rows of a table by group: subtracts the old value of a change and adds the new one, in one update. */
final class AggregateChangesOperator extends StoredTable {

    private final ChangeFormat format;
    private final Fold adder;
    private final Fold subtractor;

    AggregateChangesOperator(OperatorSetup setup, TableStep.AggregateChanges step) {
        super(setup, step.store());
        this.format = new ChangeFormat(setup, step.topic());
        this.adder = Fold.of(step.adder());
        this.subtractor = Fold.of(step.subtractor());
        store.skipNeedlessDeletions(setup.replayCheck());
    }

    @Override
    public void process(Object key, Object value, long timestampMs) {
        ChangeFormat.Change change = format.read((byte[]) value);
        StateEntry entry = store.findOrAdd(key, StateEntry.NO_WINDOW);
        Object aggregate = store.value(entry);
        long newestMs = aggregate == null ? timestampMs : Math.max(timestampMs, entry.timestampMs());
        if (change.before() != null && aggregate != null) {
            aggregate = apply(subtractor, key, change.before(), aggregate);
        }
        if (change.value() != null) {
            aggregate = apply(adder, key, change.value(), aggregate);
        }
        // A cache of Kafka Streams gives a deletion the event time of its record.
        store.update(entry, aggregate, aggregate == null && store.dirtyMax() > 0 ? timestampMs : newestMs);
    }

    /** If the policy skips a failure, the other value of the change still counts. */
    private @Nullable Object apply(Fold half, Object key, Object value, @Nullable Object aggregate) {
        try {
            return half.apply(key, value, aggregate);
        } catch (RuntimeException e) {
            context.processingFailed(name, key, value, e);
            return aggregate;
        }
    }
}
