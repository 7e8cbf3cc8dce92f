package dev.millrace.streams.operator.stream;

import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;

/** Drops records with a null key before a repartition topic, since they belong to no partition. */
final class NullKeyGuard extends Operator {

    NullKeyGuard(OperatorSetup setup) {
        super(setup);
    }

    @Override
    public void process(Object key, Object value, long timestampMs) {
        if (key == null) {
            context.droppedInvalid();
        } else {
            forward(key, value, timestampMs);
        }
    }
}
