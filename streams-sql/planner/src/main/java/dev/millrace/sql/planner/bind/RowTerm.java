package dev.millrace.sql.planner.bind;

import dev.millrace.sql.expression.Intervals;
import dev.millrace.sql.expression.Now;
import dev.millrace.sql.plan.Catalog;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Node;
import dev.millrace.sql.plan.RowExpression;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.plan.Table;
import dev.millrace.sql.planner.syntax.Statement;
import dev.millrace.sql.planner.syntax.Term;
import dev.millrace.sql.planner.syntax.Terms;
import java.util.List;
import java.util.Map;
import org.apache.calcite.sql.SqlSelect;

/** Parses and binds an expression as the WHERE of a query without tables. */
public record RowTerm(Term term) implements RowExpression {

    private static final Catalog NO_TABLES = new Catalog() {
        @Override
        public List<String> names() {
            return List.of();
        }

        @Override
        public Table table(String name) {
            throw Names.unknown("table", name, names());
        }
    };

    public static RowTerm parse(String sql) {
        List<Statement> statements = Statement.parse("SELECT 1 FROM t WHERE " + sql, (view, mistake) -> {
            throw mistake;
        });
        if (statements.get(0).query() instanceof SqlSelect select
                && select.getGroup() == null
                && select.getHaving() == null
                && select.getQualify() == null) {
            Term term = Terms.of(select.getWhere());
            if (term.find(RowTerm::needsOtherRows).isEmpty()) {
                return new RowTerm(term);
            }
        }
        throw new SqlException("an expression takes one row and gives one value: write a job with sql instead");
    }

    private static boolean needsOtherRows(Term term) {
        return term instanceof Term.Subquery
                || Aggregates.isAggregate(term)
                || term.is("OVER")
                || TableFunctions.returnsSet(term);
    }

    @Override
    public List<String> names() {
        return term.find(Term.Name.class::isInstance).stream()
                .map(name -> ((Term.Name) name).parts().get(0))
                .toList();
    }

    @Override
    public Expression bind(Map<String, Expression> columns, boolean isCondition) {
        List<Field> fields = columns.entrySet().stream()
                .map(column -> new Field(column.getKey(), column.getValue()))
                .toList();
        var queries = new Queries(NO_TABLES);
        Rows none = queries.read(new Node.Values(List.of(), List.of()));
        var block = new Block(queries, none.relation(), Scope.EMPTY.inner(fields));
        Expression value = isCondition ? block.condition(term) : Intervals.asDuration(block.value(term));
        if (Now.isReadBy(value)) {
            throw new SqlException("now() changes while the row stays the same: write a date, or a job with sql");
        }
        return value;
    }
}
