package dev.millrace.streams.operator.foreignkey;

import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.plan.ForeignKeyStep;

/** Builds the operators of a foreign-key join. */
public final class ForeignKeyOperators {

    private ForeignKeyOperators() {}

    public static Operator create(ForeignKeyStep step, OperatorSetup setup) {
        if (step instanceof ForeignKeyStep.Respond respond) {
            return new ResponseOperator(setup, respond);
        } else if (step instanceof ForeignKeyStep.Result result) {
            return new ResultOperator(setup, result);
        }
        return new RequestOperator(setup, (ForeignKeyStep.Subscribe) step);
    }
}
