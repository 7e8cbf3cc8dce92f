package dev.millrace.streams.operator.window;

import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.plan.WindowStep;

/** Builds the operators of windows. */
public final class WindowOperators {

    private WindowOperators() {}

    public static Operator create(WindowStep step, OperatorSetup setup) {
        if (step instanceof WindowStep.Aggregate aggregate) {
            return new WindowAggregateOperator(setup, aggregate);
        }
        throw new IllegalArgumentException("No operator for " + step);
    }
}
