package dev.millrace.streams.operator.window;

import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.plan.WindowStep;
import dev.millrace.streams.plan.time.Windowing;

/** Builds the operators of windows. */
public final class WindowOperators {

    private WindowOperators() {}

    public static Operator create(WindowStep step, OperatorSetup setup) {
        if (step instanceof WindowStep.Aggregate aggregate) {
            return aggregate(aggregate, setup);
        } else if (step instanceof WindowStep.SuppressUntilClosed suppress) {
            return new SuppressUntilClosedOperator(setup, suppress);
        }
        return new SuppressUntilLimitOperator(setup, (WindowStep.SuppressUntilLimit) step);
    }

    private static Operator aggregate(WindowStep.Aggregate step, OperatorSetup setup) {
        if (step.windowing() instanceof Windowing.Sessions sessions) {
            return new SessionAggregateOperator(setup, step, sessions.windows());
        } else if (step.windowing() instanceof Windowing.Sliding sliding) {
            return new SlidingAggregateOperator(setup, step, sliding.windows());
        }
        return new WindowAggregateOperator(setup, step, ((Windowing.Fixed) step.windowing()).windows());
    }
}
