package dev.millrace.streams.operator.table;

import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.RowFunction;
import dev.millrace.streams.plan.TableStep;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Turns the change of a row into records for its old and its new group: one record if they are the same. */
final class GroupByOperator extends Operator {

    private final RowFunction<KeyValue<?, ?>> selector;
    private final ChangeFormat format;

    GroupByOperator(OperatorSetup setup, TableStep.GroupBy step) {
        super(setup);
        this.selector = new RowFunction<>(
                setup, (key, value) -> complete(step.selector().apply(key, value)));
        this.format = new ChangeFormat(setup, step.topic());
        setup.parentTable(0).sendOldValues(true);
    }

    @Override
    public void process(Object key, Object value, long timestampMs) {
        processChange(key, value, null, timestampMs);
    }

    @Override
    public void processChange(Object key, @Nullable Object value, @Nullable Object before, long timestampMs) {
        KeyValue<?, ?> added = selector.ofNew(key, value);
        KeyValue<?, ?> removed = selector.ofKnown(key, before);
        if (added != null && removed != null && Objects.deepEquals(added.key, removed.key)) {
            send(added.key, format.write(added.value, removed.value), timestampMs);
            return;
        }
        if (removed != null) {
            send(removed.key, format.write(null, removed.value), timestampMs);
        }
        if (added != null) {
            send(added.key, format.write(added.value, null), timestampMs);
        }
    }

    /** Returns null if the row is in no group. */
    private static @Nullable KeyValue<?, ?> complete(@Nullable KeyValue<?, ?> pair) {
        return pair == null || pair.key == null || pair.value == null ? null : pair;
    }

    private void send(Object group, byte @Nullable [] change, long timestampMs) {
        if (change != null) {
            forward(group, change, timestampMs);
        }
    }
}
