package dev.millrace.sql.planner.bind;

import static dev.millrace.sql.planner.algebra.Expressions.call;
import static dev.millrace.sql.planner.algebra.Expressions.concat;
import static dev.millrace.sql.planner.algebra.Expressions.map;
import static dev.millrace.sql.planner.algebra.Expressions.only;
import static dev.millrace.sql.planner.algebra.Expressions.references;

import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.expression.ComparisonKeys;
import dev.millrace.sql.expression.Functions;
import dev.millrace.sql.plan.Aggregate;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Literal;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.plan.SqlType;
import dev.millrace.sql.planner.algebra.Expressions;
import dev.millrace.sql.planner.algebra.Relation.Order;
import dev.millrace.sql.planner.syntax.Term;
import java.util.List;

/** Binds the aggregates that list a group's values. The engine joins their texts, of which an array or a JSON value is then read. */
record ListAggregates(AggregateCalls calls, List<Order> order, Aggregate.Kind kind) {

    private static final SqlType TEXT = SqlType.of(ValueType.STRING);

    ListAggregates(AggregateCalls calls, List<Order> order) {
        this(calls, order, Aggregate.Kind.STRING_AGG);
    }

    /** Returns one order for the lists among some aggregates, so that their elements line up: that of the input, and then by their columns. */
    static List<Order> tiesOf(Block block, List<Term> aggregates) {
        List<Term> lists = only(
                map(aggregates, term -> term.is("FILTER") ? term.operand(0) : term),
                term -> term.function().endsWith("_agg"));
        List<Term> names = lists.size() < 2
                ? List.of()
                : lists.stream()
                        .flatMap(list -> list.find(Term.Name.class::isInstance).stream())
                        .toList();
        return concat(
                block.order,
                map(
                        references(map(names, block::value)),
                        column -> anyOrder(
                                Expressions.isSortable(column) ? column : Casts.of(call("to_jsonb", column), "text"))));
    }

    /** The query leaves this order open, so it needs no collation. */
    private static Order anyOrder(Expression value) {
        return new Order(Functions.cast(value, value.type().collated(null)), false, false);
    }

    Expression bind(String name, List<Expression> values) {
        if (calls.distinct() && !values.containsAll(map(order, Order::value))) {
            throw new SqlException(name + "() with DISTINCT is ordered by another value: order it by its "
                    + (name.equals("string_agg") ? "text" : "argument"));
        }
        Expression value = values.get(0);
        if (name.equals("string_agg")) {
            if (!values.stream().allMatch(text -> text.type().collated(null).equals(TEXT))) {
                throw SqlException.ofTypes("string_agg() needs a text and a delimiter: cast them with ::text");
            }
            boolean isCollated =
                    calls.distinct() && !ComparisonKeys.forOrder(value).equals(value);
            return (isCollated ? comparing(values) : this).joined(value, values.get(1), "");
        }
        ListAggregates sorted = comparing(values);
        return name.equals("array_agg")
                ? sorted.array(value)
                : Casts.of(sorted.json(name, values), name.startsWith("jsonb") ? "jsonb" : "json");
    }

    /** Has values compared in place of their texts, which would put 10 before 9, and tell 1.0 from 1.00. */
    private ListAggregates comparing(List<Expression> values) {
        List<Order> ascending = map(values, value -> new Order(value, false, false));
        if (calls.distinct()
                && values.stream()
                        .allMatch(value ->
                                Expressions.isSortable(value) || value.type().equals(SqlType.JSONB))) {
            return new ListAggregates(calls, concat(order, ascending), Aggregate.Kind.DISTINCT_LIST);
        }
        return order.isEmpty() && Expressions.isSortable(values.get(0))
                ? new ListAggregates(calls, List.of(anyOrder(values.get(0))))
                : this;
    }

    private Expression array(Expression value) {
        if (!value.type().members().isEmpty()) {
            throw new SqlException("array_agg() of arrays or rows is not supported: use jsonb_agg()");
        }
        Expression single = call("array", value);
        return Functions.cast(call("||", text("{"), joined(inside(single), text(","), "}")), single.type());
    }

    /** The blanks are those of PostgreSQL. */
    private Expression json(String name, List<Expression> values) {
        if (values.size() == 2) {
            return call(
                    "||", text("{ "), joined(inside(Functions.call("json_build_object", values)), text(", "), " }"));
        }
        Expression value = values.get(0);
        Expression element = call(
                "coalesce",
                Casts.of(call(name.equals("json_agg") ? "to_json" : "to_jsonb", value), "text"),
                text("null"));
        Expression delimiter = value.type().members().isEmpty()
                ? text(", ")
                : call("case", call("=", element, text("null")), text(", "), text(", \n "));
        return call("||", text("["), joined(element, delimiter, "]"));
    }

    /** Returns the text of a value without its brackets. */
    private static Expression inside(Expression value) {
        Expression allButOne = Functions.number("-1");
        return call("left", call("right", Casts.of(value, "text"), allButOne), allButOne);
    }

    private Expression joined(Expression value, Expression delimiter, String end) {
        List<Expression> keys =
                map(order, by -> call("sort_key", by.byKey().value(), flag(by.descending()), flag(by.nullsFirst())));
        Expression item = call(
                "case", call("is not null", value), Functions.call("array", concat(keys, List.of(value, delimiter))));
        // The operator fails for a text that the engine has cut.
        Expression text = call("||", calls.measure(kind, item), text(end));
        return Functions.cast(text, value.type());
    }

    static Expression text(String text) {
        return new Literal(text, TEXT);
    }

    private static Expression flag(boolean value) {
        return value ? Expressions.TRUE : Expressions.FALSE;
    }
}
