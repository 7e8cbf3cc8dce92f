package dev.millrace.sql.translate;

import dev.millrace.sql.expression.Evaluator;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Node;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.plan.Step;
import dev.millrace.streams.plan.StreamStep;
import dev.millrace.streams.plan.relation.Rows;
import dev.millrace.streams.record.UnfitValueException;
import dev.millrace.streams.stage.Relation;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Translates the nodes that take one row at a time. */
final class RowTranslator {

    /** Functions that never fail. They decide on the stores of stored plans, so this list must not change. */
    private static final Pattern SAFE = Pattern.compile("and|or|not|[<=>]+|is .*|in|case|coalesce");

    private RowTranslator() {}

    static Placed translate(Node.Filter filter, Translation translation) {
        return compute(filter, canFail(List.of(filter.condition())), translation, filter(filter, translation));
    }

    static Placed translate(Node.Project project, Translation translation) {
        Placed rows =
                compute(project, canFail(project.values()), translation, projection(project.values(), translation));
        List<Integer> read = project.values().stream()
                .map(value -> value instanceof Expression.Reference column ? column.column() : -1)
                .toList();
        List<Integer> by = rows.by();
        return rows.by(
                by != null && read.containsAll(by)
                        ? by.stream().map(read::indexOf).toList()
                        : null);
    }

    static Placed translate(Node.Unnest unnest, Translation translation) {
        Evaluator array = translation.evaluator(unnest.array());
        return compute(unnest, canFail(List.of(unnest.array())), translation, (row, results) -> {
            List<?> elements = array.evaluate(row) instanceof List<?> list ? list : List.of();
            long position = 0;
            for (Object element : elements) {
                results.accept(Rows.concat(row, new Object[] {element, ++position}));
            }
            if (elements.isEmpty() && unnest.outer()) {
                results.accept(Rows.concat(row, new Object[2]));
            }
        });
    }

    static Placed translate(Node.Union union, Translation translation) {
        List<Relation> inputs = union.inputs().stream()
                .map(input -> translation.rowsOf(input).rows())
                .toList();
        var all = new Placed(Relation.of(NodeText.name(union), new StreamStep.PassThrough(), inputs), null);
        // A store may follow, which inputs with different numbers of partitions can't share.
        return translation.changes.retracts(union) ? translation.placeByAll(all, union) : all;
    }

    static boolean canFail(List<Expression> values) {
        return values.stream()
                .anyMatch(value -> value instanceof Expression.Call call
                        && (!SAFE.matcher(call.function()).matches() || canFail(call.arguments())));
    }

    static Placed compute(Node.Unary node, boolean canFail, Translation translation, RelationStep.RowMapper mapper) {
        Placed rows = translation.rowsOf(node.input());
        Step step = canFail && translation.changes.retracts(node.input())
                ? new RelationStep.ComputeTentative(translation.failures("failures", rows.rows()), mapper)
                : new RelationStep.Compute(mapper, BatchMappers.of(node, translation));
        return rows.then(NodeText.name(node), step);
    }

    /** Returns the projections and filters from one node up to another as a function. It gives null for a row that they drop, or on which they fail. */
    static Function<@Nullable Object[], @Nullable Object @Nullable []> between(
            Node lower, Node upper, Translation translation) {
        if (upper.equals(lower)) {
            return row -> row;
        }
        var earlier = between(lower, upper.inputs().getFirst(), translation);
        RelationStep.RowMapper last = upper instanceof Node.Filter filter
                ? filter(filter, translation)
                : projection(((Node.Project) upper).values(), translation);
        return row -> {
            @Nullable Object[] input = earlier.apply(row);
            @Nullable Object[] @Nullable [] result = new Object[1][];
            try {
                if (input != null) {
                    last.apply(input, only -> result[0] = only);
                }
            } catch (UnfitValueException reportedByItsOperator) {
                return null;
            }
            return result[0];
        };
    }

    private static RelationStep.RowMapper filter(Node.Filter filter, Translation translation) {
        Predicate<@Nullable Object[]> condition = condition(filter.condition(), translation);
        return (row, results) -> {
            if (condition.test(row)) {
                results.accept(row);
            }
        };
    }

    static Predicate<@Nullable Object[]> condition(Expression condition, Translation translation) {
        Evaluator evaluator = translation.evaluator(condition);
        return row -> evaluator.evaluate(row) instanceof Boolean holds && holds;
    }

    static RelationStep.RowMapper projection(List<Expression> values, Translation translation) {
        Evaluator[] evaluators = values.stream().map(translation::evaluator).toArray(Evaluator[]::new);
        return (row, results) -> {
            @Nullable Object[] result = new Object[evaluators.length];
            for (int column = 0; column < result.length; column++) {
                result[column] = evaluators[column].evaluate(row);
            }
            results.accept(result);
        };
    }
}
