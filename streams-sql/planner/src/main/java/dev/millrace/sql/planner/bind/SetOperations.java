package dev.millrace.sql.planner.bind;

import static dev.millrace.sql.planner.algebra.Expressions.bigint;
import static dev.millrace.sql.planner.algebra.Expressions.call;
import static dev.millrace.sql.planner.algebra.Expressions.concat;
import static dev.millrace.sql.planner.algebra.Expressions.map;
import static dev.millrace.sql.planner.algebra.Expressions.references;
import static dev.millrace.sql.planner.algebra.Expressions.requireEquality;
import static dev.millrace.sql.planner.algebra.Expressions.zip;

import dev.millrace.sql.expression.Functions;
import dev.millrace.sql.expression.Now;
import dev.millrace.sql.plan.Aggregate;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Reference;
import dev.millrace.sql.plan.Node;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.plan.SqlType;
import dev.millrace.sql.planner.algebra.Expressions;
import dev.millrace.sql.planner.algebra.Measure;
import dev.millrace.sql.planner.algebra.Relation.Grouped;
import dev.millrace.sql.planner.algebra.Relation.Order;
import dev.millrace.sql.planner.algebra.Relation.Source;
import dev.millrace.sql.planner.algebra.Relation.United;
import dev.millrace.sql.planner.syntax.Term;
import dev.millrace.sql.planner.syntax.Terms;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlSetOperator;

/** Binds UNION, INTERSECT, EXCEPT and VALUES. */
record SetOperations(Queries queries, Scope scope) {

    Rows bind(SqlCall call, SqlSetOperator operator) {
        List<Rows> given = map(call.getOperandList(), side -> queries.bind(side, scope));
        List<Rows> sides = Block.at(Terms.lineOf(call.operand(1)), () -> alike(given, operator.getName()));
        if (call.getKind() == SqlKind.UNION && operator.isAll()) {
            return union(sides);
        }
        sides.get(0).values().forEach(value -> requireEquality(value, operator.getName()));
        if (call.getKind() == SqlKind.UNION) {
            Rows all = union(sides);
            return new Rows(
                    Grouped.byEquality(all.relation(), all.columns(), Map.of(), queries.variables), all.fields());
        }
        Rows all = union(List.of(tagged(sides.get(0), Expressions.TRUE), tagged(sides.get(1), Expressions.FALSE)));
        int width = all.fields().size() - 1;
        Expression isLeft = all.values().get(width);
        Reference left = queries.variables.create("left_rows", Expressions.BIGINT);
        Reference right = queries.variables.create("right_rows", Expressions.BIGINT);
        List<Measure> counts = map(
                List.of(isLeft, call("not", isLeft)),
                side -> new Measure(Aggregate.Kind.COUNT, null, false, side, null));
        Block block = new Block(
                queries,
                Grouped.byEquality(
                        all.relation(),
                        all.columns().subList(0, width),
                        zip(List.of(left, right), counts),
                        queries.variables),
                scope);
        boolean except = call.getKind() == SqlKind.EXCEPT;
        if (operator.isAll()) {
            TableFunctions.unnest(
                    block,
                    "generate_series",
                    map(List.of(bigint(1), call(except ? "-" : "least", left, right)), end -> new Term.Value(end, 0)));
        } else {
            block.relation = block.relation.filter(
                    List.of(call(">", left, bigint(0)), call(except ? "=" : ">", right, bigint(0))));
        }
        return new Rows(block.relation, all.fields().subList(0, width));
    }

    private static Rows tagged(Rows side, Expression isLeft) {
        return new Rows(side.relation(), concat(side.fields(), List.of(new Field("is_left", isLeft))));
    }

    Rows values(SqlCall call) {
        List<Rows> rows = alike(map(Terms.all(call.getOperandList()), this::row), "VALUES");
        if (!rows.stream()
                .allMatch(row -> row.relation().equals(Source.ONE_ROW)
                        && references(row.values()).isEmpty()
                        && row.values().stream().noneMatch(Now::isReadBy))) {
            return union(rows);
        }
        List<Column> columns = map(
                rows.get(0).fields(),
                field -> new Column(field.name(), field.value().type()));
        return queries.read(new Node.Values(columns, map(rows, Rows::values)));
    }

    private Rows row(Term row) {
        Block block = new Block(queries, Source.ONE_ROW, scope);
        List<Expression> values = map(row.members(), block::value);
        return Rows.of(
                block.relation,
                IntStream.rangeClosed(1, values.size())
                        .mapToObj(at -> "column" + at)
                        .toList(),
                values);
    }

    /** Casts each column to its common type. */
    private static List<Rows> alike(List<Rows> parts, String operation) {
        List<String> names = parts.get(0).names();
        if (parts.stream().anyMatch(part -> part.fields().size() != names.size())) {
            throw new SqlException(
                    "the parts of " + operation + " differ in their number of columns: give each " + names.size());
        }
        List<SqlType> types = IntStream.range(0, names.size())
                .mapToObj(at -> Functions.commonType(
                        map(parts, part -> part.fields().get(at).value())))
                .toList();
        return map(parts, part -> {
            Iterator<SqlType> type = types.iterator();
            return Rows.of(part.relation(), names, map(part.values(), value -> Functions.cast(value, type.next())));
        });
    }

    /** Returns all rows of parts with equal types, in new variables. */
    Rows union(List<Rows> parts) {
        List<Rows> inputs = map(parts, part -> part.computed(queries.variables));
        List<Reference> outputs = map(
                parts.get(0).fields(),
                field -> queries.variables.create(field.name(), field.value().type()));
        return Rows.of(
                new United(map(inputs, Rows::relation), map(inputs, Rows::columns), outputs),
                parts.get(0).names(),
                outputs);
    }

    /** Returns the same rows and their order in new variables. */
    Rows renamed(Rows rows) {
        int width = rows.fields().size();
        Rows all = union(List.of(new Rows(
                rows.relation(), concat(rows.fields(), map(rows.order(), by -> new Field("order", by.value()))))));
        Iterator<Expression> sorted = all.values().listIterator(width);
        return new Rows(
                all.relation(),
                all.fields().subList(0, width),
                map(rows.order(), by -> new Order(sorted.next(), by.descending(), by.nullsFirst())));
    }
}
