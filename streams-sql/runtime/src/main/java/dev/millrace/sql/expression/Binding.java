package dev.millrace.sql.expression;

import dev.millrace.rows.ValueException;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Call;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.plan.SqlType;
import dev.millrace.streams.record.UnfitValueException;
import java.time.DateTimeException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Joins a function's body to the operands of one call. It handles nulls, {@linkplain Operands classes and ranges}, and the words of a
 * failure. A body throws a {@code ValueException} for a wrong argument, and an {@code ArithmeticException} for a result out of range.
 */
final class Binding {

    interface Unary<A> {
        @Nullable
        Object apply(A value) throws ValueException;
    }

    interface Binary<A, B> {
        @Nullable
        Object apply(A first, B second) throws ValueException;
    }

    /** Makes a function of one argument from the others, such as a pattern and its flags. */
    interface Preparation<A> {
        Unary<A> prepare(Arguments others) throws ValueException;
    }

    private static final String REMEDY = ": correct it, or guard the call with CASE";

    private final Call call;
    private final Evaluator[] operands;
    private final boolean isGeneric;
    private final boolean isTrial;

    /** @param environment null for a trial, which looks only at the arguments that are literals, and refuses wrong ones. */
    Binding(Call call, Signature signature, @Nullable Environment environment) {
        this.call = call;
        this.isTrial = environment == null;
        this.isGeneric = Signature.isGeneric(signature.result());
        List<Expression> arguments = signature.withDefaults(call.arguments());
        this.operands = new Evaluator[arguments.size()];
        for (int at = 0; at < operands.length; at++) {
            Expression argument = arguments.get(at);
            Evaluator operand = isTrial && argument instanceof Call
                    ? row -> null
                    : Evaluators.of(argument, Objects.requireNonNullElse(environment, Environment.NONE));
            operands[at] =
                    Signature.isGeneric(signature.parameter(at)) ? operand : Operands.opening(operand, argument.type());
        }
    }

    Evaluator bind(Function<Binding, Evaluator> body) {
        Evaluator evaluator = body.apply(this);
        return isTrial ? evaluator : Evaluators.folded(evaluator, operands);
    }

    int size() {
        return operands.length;
    }

    Evaluator[] operands() {
        return operands;
    }

    SqlType type(int argument) {
        return call.arguments().get(argument).type();
    }

    SqlType resultType() {
        return call.type();
    }

    <A> Evaluator one(Unary<A> body) {
        Evaluator operand = operands[0];
        return row -> apply(body, operand.evaluate(row));
    }

    @SuppressWarnings("unchecked") // The signature decides the classes.
    <A, B> Evaluator two(Binary<A, B> body) {
        Evaluator left = operands[0];
        Evaluator right = operands[1];
        return row -> {
            Object first = left.evaluate(row);
            Object second = right.evaluate(row);
            try {
                return first == null || second == null ? null : close(body.apply((A) first, (B) second));
            } catch (ValueException | ArithmeticException | DateTimeException e) {
                throw failure(e);
            }
        };
    }

    /** The result is null if one of the first {@code required} arguments is. */
    Evaluator many(int required, Unary<Arguments> body) {
        return row -> apply(body, evaluate(operands, required, row));
    }

    /** Prepares once if all arguments but the subject are constant, and otherwise for each row. */
    <A> Evaluator prepared(int subject, Preparation<A> body) {
        Evaluator[] others = operands.clone();
        others[subject] = new Evaluators.Constant("");
        Arguments constants = Evaluators.areConstant(others) ? evaluate(others, size(), new Object[0]) : null;
        Evaluator perRow = many(size(), all -> apply(body.prepare(all), all.get(subject)));
        if (constants == null) {
            return perRow;
        }
        try {
            Unary<A> function = body.prepare(constants);
            Evaluator operand = operands[subject];
            return row -> apply(function, operand.evaluate(row));
        } catch (ValueException e) {
            if (isTrial) {
                throw new SqlException(String.valueOf(failure(e).getMessage()), 0, e);
            }
            return perRow;
        }
    }

    private static @Nullable Arguments evaluate(Evaluator[] operands, int required, @Nullable Object[] row) {
        @Nullable Object[] values = new Object[operands.length];
        boolean isComplete = true;
        for (int at = 0; at < values.length; at++) {
            values[at] = operands[at].evaluate(row);
            isComplete &= at >= required || values[at] != null;
        }
        return isComplete ? new Arguments(Arrays.asList(values)) : null;
    }

    @SuppressWarnings("unchecked") // The signature decides the classes.
    private <A> @Nullable Object apply(Unary<A> body, @Nullable Object value) {
        try {
            return value == null ? null : close(body.apply((A) value));
        } catch (ValueException | ArithmeticException | DateTimeException e) {
            throw failure(e);
        }
    }

    private @Nullable Object close(@Nullable Object result) throws ValueException {
        if (result instanceof String text) {
            Operands.requireSize(text.length());
        }
        return result == null || isGeneric
                ? result
                : Operands.close(result, call.type().kind());
    }

    /** Leaves out the cause, since the JDK's messages show values. */
    private UnfitValueException failure(Exception cause) {
        String type = Types.name(call.type());
        if (cause instanceof ValueException wrong) {
            String subject = call.function().equals("cast")
                    ? "a value that is cast to " + type
                    : "an argument of " + call.function();
            return new UnfitValueException(subject + " " + wrong.reason() + (wrong.hasRemedy() ? "" : REMEDY));
        }
        return new UnfitValueException("the result of " + call.function() + " is out of range for " + type
                + ": use a wider type, or guard the call with CASE");
    }
}
