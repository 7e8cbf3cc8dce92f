package dev.millrace.sql.planner.bind;

import static dev.millrace.sql.planner.algebra.Expressions.bigint;
import static dev.millrace.sql.planner.algebra.Expressions.call;
import static dev.millrace.sql.planner.algebra.Expressions.concat;
import static dev.millrace.sql.planner.algebra.Expressions.map;
import static dev.millrace.sql.planner.algebra.Expressions.only;
import static dev.millrace.sql.planner.algebra.Expressions.references;
import static dev.millrace.sql.planner.algebra.Expressions.requireKey;

import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.expression.ExpressionText;
import dev.millrace.sql.expression.Functions;
import dev.millrace.sql.expression.Intervals;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Reference;
import dev.millrace.sql.plan.Join;
import dev.millrace.sql.plan.Node;
import dev.millrace.sql.plan.Recursion;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.plan.SqlType;
import dev.millrace.sql.planner.algebra.Relation;
import dev.millrace.sql.planner.algebra.Relation.Source;
import dev.millrace.sql.planner.optimize.Nodes;
import dev.millrace.sql.planner.syntax.Terms;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSetOperator;
import org.apache.calcite.sql.SqlWith;
import org.jspecify.annotations.Nullable;

/** Binds one query of WITH RECURSIVE. Each row gets its level as a hidden column, so that one plan computes all levels and keeps them apart. */
final class RecursiveQuery {

    /** Rows that follow from the levels, and their variable for the level. */
    private record Leveled(Relation relation, Reference level) {}

    private final Queries queries;
    private final Scope scope;
    private final String name;
    private final List<String> columns;

    /** Null until the query reads itself. */
    private @Nullable Source self;

    RecursiveQuery(Queries queries, Scope scope, String name, List<String> columns) {
        this.queries = queries;
        this.scope = scope;
        this.name = name;
        this.columns = columns;
    }

    Rows bind(SqlNode query) {
        return Block.at(Terms.lineOf(query), () -> {
            if (query instanceof SqlWith with) {
                return new RecursiveQuery(queries, queries.define(with, withoutSelf()), name, columns).bind(with.body);
            } else if (query.getKind() == SqlKind.UNION) {
                var union = (SqlCall) query;
                Rows next = queries.bind(union.operand(1), scope.with(name, () -> readSelf(union)));
                if (self != null) {
                    return close(self, next);
                }
            }
            return bindPlain(query);
        });
    }

    private Rows bindPlain(SqlNode query) {
        return queries.bind(query, withoutSelf()).as(name, columns);
    }

    private Scope withoutSelf() {
        Supplier<Rows> refused = () -> {
            throw refusal(
                    "reads itself in a wrong place: write (first rows UNION ALL next rows), and read it in the second part");
        };
        return scope.with(name, refused);
    }

    private Rows readSelf(SqlCall union) {
        if (self != null) {
            throw refusal("reads itself twice: join it with the table instead");
        }
        boolean distinct = !((SqlSetOperator) union.getOperator()).isAll();
        Rows first = bindPlain(union.operand(0));
        List<Expression> values = map(first.values(), value -> widened(value, distinct));
        Node input =
                plan(first.relation(), concat(values, List.of(bigint(0))), concat(first.names(), List.of("level")));
        Rows levels = read(new Recursion.Levels(input, name, queries.newRecursionId(), distinct));
        self = (Source) levels.relation();
        return levels;
    }

    /** Gives a value of the first part a type that holds those of later levels. */
    private static Expression widened(Expression value, boolean distinct) {
        Expression first = distinct ? requireKey(Intervals.asDuration(value), "UNION") : value;
        boolean isSummed = !distinct && first.type().kind() == ValueType.DURATION;
        return Functions.cast(first, isSummed ? SqlType.DAY_TIME : Functions.unlimited(first.type()));
    }

    private Rows close(Source source, Rows next) {
        var levels = (Recursion.Levels) source.node();
        int width = levels.columns().size() - 1;
        if (next.fields().size() != width) {
            throw refusal("has parts that differ in their number of columns: give each " + width);
        }
        List<Expression> values = new ArrayList<>();
        next.values().forEach(value -> values.add(fit(value, source.outputs().get(values.size()))));
        Leveled rows = withLevel(next.relation());
        values.add(call("+", rows.level(), bigint(1)));
        Rows all = read(new Recursion(levels, plan(rows.relation(), values, map(levels.columns(), Column::name))));
        return all.orderedBy(List.of(new Relation.Order(all.relation().outputs().get(width), false, false)));
    }

    /** The first part decides the types. A bigint may fill a column of integers, since the whole numbers of most files are bigints. */
    private Expression fit(Expression value, Reference column) {
        SqlType common = Functions.unlimited(Functions.commonType(List.of(column, value)));
        boolean isLength = common.hasDaysAndTime() && Intervals.isInterval(column.type());
        if (!common.collated(null).equals(column.type().collated(null))
                && !isLength
                && common.kind() != ValueType.INT64) {
            throw refusal("has the column '" + queries.variables.nameOf(column) + "' in two types: cast it to "
                    + ExpressionText.of(common) + " in the first part");
        }
        return Functions.cast(value, column.type());
    }

    /** Passes the level up from the place where the query reads itself. */
    private Leveled withLevel(Relation relation) {
        List<Relation> readers = only(relation.inputs(), input -> input.contains(part -> part.equals(self)));
        if (relation.equals(self)) {
            return new Leveled(
                    relation, relation.outputs().get(relation.outputs().size() - 1));
        } else if (readers.size() == 2 && relation instanceof Relation.Joined join && join.kind() != Join.Kind.FULL) {
            // A subquery that uses the outer row has a copy of its relation, and so has an aggregate with OVER.
            Leveled left = withLevel(join.left());
            Leveled right = withOwnLevel(withLevel(join.right()));
            List<Expression> conditions = concat(join.expressions(), List.of(call("=", left.level(), right.level())));
            return new Leveled(join.on(left.relation(), right.relation(), conditions), left.level());
        } else if (readers.size() == 1) {
            Relation reader = readers.get(0);
            Leveled input = withLevel(reader);
            List<Reference> level = List.of(input.level());
            if (relation instanceof Relation.Unary unary) {
                return new Leveled(unary.on(input.relation(), level), input.level());
            } else if (relation instanceof Relation.Joined join
                    && (join.isPlainInner()
                            || (join.kind() != Join.Kind.FULL && join.left().equals(reader)))) {
                return new Leveled(
                        join.mapInputs(side -> side.equals(reader) ? input.relation() : side), input.level());
            } else if (relation instanceof Relation.United alias
                    && alias.inputs().size() == 1) {
                Reference renamed = queries.variables.like(input.level());
                return new Leveled(
                        new Relation.United(
                                List.of(input.relation()),
                                List.of(concat(alias.columns().get(0), level)),
                                concat(alias.outputs(), List.of(renamed))),
                        renamed);
            }
        }
        throw refusal(
                "is not supported in this form: read it in FROM, outside of UNION, EXCEPT and the optional side of a join");
    }

    private Leveled withOwnLevel(Leveled rows) {
        Reference own = queries.variables.like(rows.level());
        List<Reference> outputs = rows.relation().outputs();
        return new Leveled(
                new Relation.United(
                        List.of(rows.relation()),
                        List.of(outputs),
                        map(outputs, column -> column.equals(rows.level()) ? own : column)),
                own);
    }

    private Node plan(Relation relation, List<Expression> values, List<String> names) {
        if (!relation.free().isEmpty() || !relation.outputs().containsAll(references(values))) {
            throw refusal("can't use the row of an outer query: compute it for all rows, and join its result");
        }
        return new Nodes(queries.variables).of(relation, values, names);
    }

    private Rows read(Node node) {
        Rows rows = queries.read(node);
        return new Rows(rows.relation(), rows.fields().subList(0, rows.fields().size() - 1)).as(name, List.of());
    }

    private SqlException refusal(String reason) {
        return new SqlException("WITH RECURSIVE " + name + " " + reason);
    }
}
