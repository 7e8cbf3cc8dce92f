package dev.millrace.streams.process;

import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import org.jspecify.annotations.Nullable;

/** Writes the records of a topic to a global table. A null value deletes the key. */
final class GlobalTableOperator extends Operator {

    private final GlobalRows rows;
    private final TaskContext task;

    GlobalTableOperator(OperatorSetup setup, TaskContext task, GlobalRows rows) {
        super(setup);
        this.task = task;
        this.rows = rows;
    }

    @Override
    public void process(@Nullable Object key, @Nullable Object value, long timestampMs) {
        if (key == null) {
            context.droppedInvalid();
        } else if (value == null) {
            rows.delete(key);
        } else {
            rows.put(key, task.record());
        }
    }
}
