package dev.millrace.sql.translate;

import static java.util.Objects.requireNonNull;

import dev.millrace.sql.expression.Environment;
import dev.millrace.sql.expression.Evaluator;
import dev.millrace.sql.expression.Evaluators;
import dev.millrace.sql.expression.NextChange;
import dev.millrace.sql.expression.Now;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Call;
import dev.millrace.sql.plan.Timed;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.plan.relation.TimedColumn;
import dev.millrace.streams.plan.relation.TimedColumn.Cell;
import dev.millrace.streams.record.UnfitValueException;
import dev.millrace.streams.record.stored.SortKeys;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Translates the values that change with the time. */
record TimedTranslator(Timed timed) {

    private static final byte[] UNSORTED = {};
    private static final Cell NULL = new Cell(null, null);

    Placed translate(Translation translation) {
        var step = new RelationStep.Timed(translation.state("timed"), column(translation.functions));
        Placed rows = translation.rowsOf(timed.input());
        return (rows.by() == null ? translation.placeByAll(rows, timed.input()) : rows)
                .then(NodeText.name(timed), step);
    }

    /** Returns whether a row leaves the state when its time has passed. */
    boolean forgets() {
        return timed.compares() && Now.rises(call().arguments().get(1));
    }

    private Call call() {
        return (Call) timed.value();
    }

    private TimedColumn column(Environment functions) {
        return switch (call().function()) {
            case Timed.TICK -> tick(functions);
            case Timed.UNTIL -> until(functions);
            default ->
                timed.compares()
                        ? comparison(functions)
                        : new TimedColumn(
                                exact(call(), functions), (row, present) -> new Cell(present, UNSORTED), false);
        };
    }

    private static TimedColumn.Present exact(Expression present, Environment functions) {
        LongFunction<@Nullable Object> function = Now.function(present, functions);
        return (nowMs, tickMs) -> function.apply(nowMs);
    }

    private TimedColumn tick(Environment functions) {
        Predicate<@Nullable Object[]> needsTime = call().arguments().stream()
                .map(value -> Now.isNeededBy(value, functions))
                .reduce(row -> false, Predicate::or);
        return new TimedColumn(
                (nowMs, tickMs) -> Instant.ofEpochMilli(tickMs),
                (row, tick) -> needsTime.test(row) ? new Cell(tick, UNSORTED) : NULL,
                false);
    }

    /** Sorts the rows by their next change. */
    private TimedColumn until(Environment functions) {
        List<NextChange> changes = call().arguments().stream()
                .map(comparison -> new NextChange((Call) comparison, functions))
                .toList();
        return new TimedColumn(
                exact(Now.CALL, functions),
                (row, now) -> {
                    long nowMs = ((Instant) requireNonNull(now)).toEpochMilli();
                    long changeMs = changes.stream()
                            .mapToLong(change -> change.after(row, nowMs))
                            .min()
                            .orElseThrow();
                    return new Cell(
                            Instant.ofEpochMilli(changeMs - 1),
                            changeMs == NextChange.NEVER ? null : SortKeys.of(Instant.ofEpochMilli(changeMs)));
                },
                true);
    }

    /** Sorts the rows by the value that is compared with the present one. */
    private TimedColumn comparison(Environment functions) {
        String operator = call().function();
        Evaluator subject = Evaluators.of(call().arguments().get(0), functions);
        boolean forgets = forgets();
        return new TimedColumn(
                exact(call().arguments().get(1), functions),
                (row, present) -> {
                    Object value = valueOrNull(subject, row);
                    if (value == null || present == null) {
                        return value == null ? NULL : new Cell(null, SortKeys.of(value));
                    }
                    byte[] order = SortKeys.of(value);
                    int sign = Arrays.compareUnsigned(order, SortKeys.of(present));
                    return new Cell(
                            operator.contains(sign < 0 ? "<" : sign > 0 ? ">" : "="),
                            forgets && sign < 0 ? null : order);
                },
                true);
    }

    private static @Nullable Object valueOrNull(Evaluator subject, @Nullable Object[] row) {
        try {
            return subject.evaluate(row);
        } catch (UnfitValueException thrownAgainWhereTheQueryHasIt) {
            return null;
        }
    }
}
