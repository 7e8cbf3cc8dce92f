package dev.millrace.sql.translate;

import dev.millrace.sql.expression.Evaluator;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Node;
import dev.millrace.streams.record.BatchColumn;
import dev.millrace.streams.record.RelationBatch;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Translates filters and projections for batches. A column that is only passed on is not touched. */
final class BatchMappers {

    private BatchMappers() {}

    /** Returns null for another node, and for one with a user's function, which may be slow or count its calls. */
    static @Nullable UnaryOperator<RelationBatch> of(Node node, Translation translation) {
        if (node instanceof Node.Filter filter && !filter.condition().callsUserCode()) {
            Function<RelationBatch, BatchColumn> condition = column(filter.condition(), translation);
            return batch -> batch.filter(condition.apply(batch));
        } else if (node instanceof Node.Project project
                && project.values().stream().noneMatch(Expression::callsUserCode)) {
            List<Function<RelationBatch, BatchColumn>> columns = project.values().stream()
                    .map(value -> column(value, translation))
                    .toList();
            return batch -> batch.with(
                    columns.stream().map(column -> column.apply(batch)).toList());
        }
        return null;
    }

    private static Function<RelationBatch, BatchColumn> column(Expression value, Translation translation) {
        if (value instanceof Expression.Reference reference) {
            return batch -> batch.columns().get(reference.column());
        }
        Evaluator evaluator = translation.evaluator(value);
        int[] read = value.columns()
                .mapToInt(Expression.Reference::column)
                .distinct()
                .toArray();
        return batch -> batch.compute(read, evaluator::evaluate);
    }
}
