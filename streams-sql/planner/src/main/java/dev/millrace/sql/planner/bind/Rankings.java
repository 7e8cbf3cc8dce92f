package dev.millrace.sql.planner.bind;

import static dev.millrace.sql.planner.algebra.Expressions.bigint;
import static dev.millrace.sql.planner.algebra.Expressions.call;
import static dev.millrace.sql.planner.algebra.Expressions.map;
import static dev.millrace.sql.planner.algebra.Expressions.only;
import static dev.millrace.sql.planner.algebra.Expressions.requireOrder;

import dev.millrace.sql.expression.ComparisonKeys;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Reference;
import dev.millrace.sql.plan.Rank;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.planner.algebra.Expressions;
import dev.millrace.sql.planner.algebra.Relation.Order;
import dev.millrace.sql.planner.algebra.Relation.Ranked;
import dev.millrace.sql.planner.syntax.Term;
import dev.millrace.sql.planner.syntax.Terms;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOrderBy;

/** Adds rankings to a block: those with OVER, and those that LIMIT and DISTINCT ON stand for. */
final class Rankings {
    static final Map<String, Rank.Kind> KINDS =
            Map.of("row_number", Rank.Kind.ROW_NUMBER, "rank", Rank.Kind.RANK, "dense_rank", Rank.Kind.DENSE_RANK);

    private record Ranking(Rank.Kind kind, List<Expression> groups, List<Order> order) {}

    private final Block block;
    private final Map<Ranking, Reference> numbers = new HashMap<>();

    Rankings(Block block) {
        this.block = block;
    }

    /** Returns an item of ORDER BY without its direction. */
    static Term valueOf(Term item) {
        return item.is("DESC") || item.function().startsWith("NULLS ") ? valueOf(item.operand(0)) : item;
    }

    static Order orderOf(Term item, Expression value) {
        boolean descending = (item.function().startsWith("NULLS ") ? item.operand(0) : item).is("DESC");
        return new Order(value, descending, item.is("NULLS FIRST") || item.is("DESC"));
    }

    Reference number(Rank.Kind kind, List<Expression> groups, List<Order> order, int line) {
        return numbers.computeIfAbsent(new Ranking(kind, groups, order), ranking -> add(ranking, line));
    }

    void limit(List<Order> order, SqlOrderBy clause) {
        long offset = clause.offset == null ? 0 : count(clause.offset);
        if (clause.fetch != null || offset > 0) {
            int line = Terms.lineOf(clause);
            if (clause.fetch == null || offset + count(clause.fetch) > Rank.LAST_MAX) {
                throw new SqlException(
                        "OFFSET and LIMIT must end within " + Rank.LAST_MAX + " rows: set a lower LIMIT", line, null);
            }
            keep(List.of(), order, offset, count(clause.fetch), line);
        }
    }

    private static long count(SqlNode number) {
        return new BigDecimal(Terms.of(number).text())
                .min(BigDecimal.valueOf(Integer.MAX_VALUE))
                .longValue();
    }

    void keep(List<Expression> groups, List<Order> order, long offset, long count, int line) {
        Reference number = add(new Ranking(Rank.Kind.ROW_NUMBER, groups, order), line);
        block.relation = block.relation.filter(
                List.of(call(">", number, bigint(offset)), call("<=", number, bigint(offset + count))));
    }

    private Reference add(Ranking ranking, int line) {
        List<Reference> groups =
                block.columns(ranking.groups.stream().distinct().toList());
        Reference number =
                block.queries.variables.create(ranking.kind.name().toLowerCase(Locale.ROOT), Expressions.BIGINT);
        List<Order> order = only(ranking.order, by -> !ranking.groups.contains(ComparisonKeys.forEquality(by.value())));
        order.forEach(by -> Block.at(line, () -> requireOrder(by.value(), "ORDER BY")));
        block.relation = new Ranked(block.relation, groups, map(order, Order::byKey), ranking.kind, number);
        return number;
    }
}
