package dev.millrace.sql.translate;

import dev.millrace.sql.expression.Evaluator;
import dev.millrace.sql.expression.Now;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Call;
import dev.millrace.sql.plan.Timed;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.record.UnfitValueException;
import org.jspecify.annotations.Nullable;

/** Translates the values that change with the time. */
record TimedTranslator(Timed timed) {

    Placed translate(Translation translation) {
        var step = new RelationStep.Timed(
                translation.state("timed"),
                Now.function(timed.compares() ? operand(1) : timed.value(), translation.functions),
                timed.compares() ? comparison(translation.evaluator(operand(0))) : null);
        Placed rows = translation.rowsOf(timed.input());
        return (rows.by() == null ? translation.placeByAll(rows, timed.input()) : rows)
                .then(NodeText.name(timed), step);
    }

    /** Returns whether a row leaves the state when its time has passed. */
    boolean forgets() {
        return timed.compares() && Now.rises(operand(1));
    }

    private Expression operand(int at) {
        return ((Call) timed.value()).arguments().get(at);
    }

    private RelationStep.Comparison comparison(Evaluator subject) {
        String operator = ((Call) timed.value()).function();
        return new RelationStep.Comparison(
                row -> valueOrNull(subject, row),
                sign -> operator.contains(sign < 0 ? "<" : sign > 0 ? ">" : "="),
                forgets());
    }

    private static @Nullable Object valueOrNull(Evaluator subject, @Nullable Object[] row) {
        try {
            return subject.evaluate(row);
        } catch (UnfitValueException thrownAgainWhereTheQueryHasIt) {
            return null;
        }
    }
}
