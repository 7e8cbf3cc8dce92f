package dev.millrace.streams.operator.join;

import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.plan.JoinStep;

/** Builds the joins of streams. */
public final class JoinOperators {

    private JoinOperators() {}

    public static Operator create(JoinStep step, OperatorSetup setup) {
        if (step instanceof JoinStep.WithTable join) {
            return new StreamTableJoinOperator(
                    setup, setup.table(join.table()).lookup(), (key, value) -> key, join.joiner(), join.left());
        }
        if (step instanceof JoinStep.WithGlobalTable join) {
            return new StreamTableJoinOperator(
                    setup, setup.globalTable(join.table()), join.keySelector(), join.joiner(), join.left());
        }
        if (step instanceof JoinStep.WithStream join) {
            return new StreamJoinOperator(setup, join);
        }
        throw new IllegalArgumentException("No operator for " + step);
    }
}
