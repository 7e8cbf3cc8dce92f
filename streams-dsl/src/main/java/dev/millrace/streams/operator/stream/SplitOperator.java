package dev.millrace.streams.operator.stream;

import dev.millrace.streams.kstream.Predicate;
import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import java.util.List;

/** Forwards each record to the first branch whose predicate accepts it. */
final class SplitOperator extends Operator {

    private final List<Predicate<Object, Object>> predicates;

    SplitOperator(OperatorSetup setup, List<Predicate<Object, Object>> predicates) {
        super(setup);
        this.predicates = List.copyOf(predicates);
    }

    @Override
    public void process(Object key, Object value, long timestampMs) {
        // The program may have added predicates after it built this topology.
        for (int branch = 0; branch < childCount(); branch++) {
            if (predicates.get(branch).test(key, value)) {
                forwardTo(branch, key, value, timestampMs);
                return;
            }
        }
    }
}
