package dev.millrace.streams.operator.stream;

import dev.millrace.streams.kstream.Predicate;
import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;

/** Forwards the records for which the predicate returns the expected value. */
final class FilterOperator extends Operator {

    private final Predicate<Object, Object> predicate;
    private final boolean passWhen;

    FilterOperator(OperatorSetup setup, Predicate<Object, Object> predicate, boolean passWhen) {
        super(setup);
        this.predicate = predicate;
        this.passWhen = passWhen;
    }

    @Override
    public void process(Object key, Object value, long timestampMs) {
        if (predicate.test(key, value) == passWhen) {
            forward(key, value, timestampMs);
        }
    }
}
