package dev.millrace.sql.expression;

import dev.millrace.sql.plan.Expression.Call;
import dev.millrace.sql.plan.UserFunction;
import dev.millrace.streams.record.UnfitValueException;
import java.util.List;

/** Computes the calls whose meaning a plan does not have: {@code now()} and the user's functions. */
@FunctionalInterface
public interface Environment {

    /** Lets each such call fail, so that a planner takes none for a constant. */
    Environment NONE = (call, arguments) -> row -> {
        throw new UnfitValueException(
                UserFunction.nameOf(call.function()) + "() has no value here: call it in a job with sql");
    };

    Evaluator evaluator(Call call, List<Evaluator> arguments);
}
