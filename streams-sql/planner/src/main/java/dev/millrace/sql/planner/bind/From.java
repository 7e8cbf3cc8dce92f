package dev.millrace.sql.planner.bind;

import static dev.millrace.sql.planner.algebra.Expressions.concat;
import static dev.millrace.sql.planner.algebra.Expressions.map;

import dev.millrace.sql.plan.Expression.Reference;
import dev.millrace.sql.plan.Join;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.planner.algebra.Correlations;
import dev.millrace.sql.planner.algebra.Expressions;
import dev.millrace.sql.planner.algebra.Relation;
import dev.millrace.sql.planner.algebra.Relation.Joined;
import dev.millrace.sql.planner.algebra.Relation.Source;
import dev.millrace.sql.planner.algebra.Variables;
import dev.millrace.sql.planner.syntax.Term;
import dev.millrace.sql.planner.syntax.Terms;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.sql.JoinType;
import org.apache.calcite.sql.SqlBasicCall;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSnapshot;
import org.jspecify.annotations.Nullable;

/**
 * Binds the tables and joins of FROM.
 *
 * @param before the columns to the left, which functions and LATERAL can use
 */
record From(Queries queries, Scope outer, List<Field> before) {

    Rows bind(@Nullable SqlNode node) {
        return node == null
                ? new Rows(Source.ONE_ROW, List.of())
                : Block.at(Terms.lineOf(node), () -> node instanceof SqlJoin join ? list(join) : item(node, null));
    }

    private Rows item(SqlNode node, @Nullable String alias) {
        if (node instanceof SqlIdentifier name) {
            return queries.table(String.join(".", name.names), outer);
        }
        List<SqlNode> operands = node instanceof SqlBasicCall call ? call.getOperandList() : List.of();
        return switch (node.getKind()) {
            case AS -> {
                List<String> names = Queries.namesOf(operands.subList(1, operands.size()));
                Rows rows = item(operands.get(0), names.get(0)).as(names.get(0), names.subList(1, names.size()));
                boolean isValue = operands.get(0).getKind() == SqlKind.COLLECTION_TABLE
                        && rows.fields().size() == 1;
                yield isValue ? new Rows(rows.relation(), map(rows.fields(), Field::withoutRow)) : rows;
            }
            case LATERAL -> new From(queries, outer.inner(before), List.of()).item(operands.get(0), alias);
            case EXPLICIT_TABLE -> bind(operands.get(0));
            case COLLECTION_TABLE -> new TableFunctions(this).bind((SqlCall) operands.get(0), alias);
            case SNAPSHOT ->
                throw new SqlException("FOR SYSTEM_TIME is misplaced: use it on the right of JOIN or LEFT JOIN");
            default -> queries.bind(node, outer).computed(queries.variables);
        };
    }

    /** Calcite nests commas and joins to the left alike, but a comma binds less tightly. */
    private Rows list(SqlJoin last) {
        Deque<SqlJoin> joins = new ArrayDeque<>();
        for (SqlNode node = last; node instanceof SqlJoin join; node = join.getLeft()) {
            joins.push(join);
        }
        if (joins.size() >= Variables.JOINS_MAX) {
            throw Variables.tooLarge();
        }
        Rows done = bind(null);
        Rows current = bind(joins.element().getLeft());
        for (SqlJoin join : joins) {
            if (join.getJoinType() == JoinType.COMMA) {
                done = cross(done, current);
                current = behind(done).bind(join.getRight());
            } else {
                From from = behind(done);
                Rows left = current;
                current = Block.at(Terms.lineOf(join), () -> from.join(left, join));
            }
        }
        return cross(done, current);
    }

    private From behind(Rows left) {
        return new From(queries, outer, concat(before, left.fields()));
    }

    private Rows cross(Rows left, Rows right) {
        return new Rows(
                new Correlations(queries.variables).lateral(left.relation(), right.relation()), fieldsOf(left, right));
    }

    private static List<Field> fieldsOf(Rows left, Rows right) {
        Set<String> tables = new HashSet<>(map(left.fields(), Field::table));
        for (Field field : right.fields()) {
            if (!field.table().isEmpty() && tables.contains(field.table())) {
                throw new SqlException("FROM has '" + field.table() + "' twice: give one another name with AS");
            }
        }
        return concat(left.fields(), right.fields());
    }

    private Rows join(Rows first, SqlJoin join) {
        boolean crossed = join.getJoinType() == JoinType.CROSS;
        if ((crossed || join.isNatural()) != (join.getCondition() == null)) {
            throw new SqlException(
                    "a JOIN needs ON or USING, and a CROSS or NATURAL one takes neither: add or remove it");
        }
        Join.Kind kind =
                crossed ? Join.Kind.INNER : Join.Kind.valueOf(join.getJoinType().name());
        Rows left = kind == Join.Kind.RIGHT || kind == Join.Kind.FULL ? optional(first) : first;
        SqlNode lookedUp =
                kind == Join.Kind.INNER || kind == Join.Kind.LEFT ? withoutSnapshot(join.getRight(), left) : null;
        Rows second = behind(left).bind(lookedUp == null ? join.getRight() : lookedUp);
        Rows right = kind == Join.Kind.LEFT || kind == Join.Kind.FULL ? optional(second) : second;
        Using using = new Using(fieldsOf(left, right));
        Term on = join.isNatural() || join.getCondition() instanceof SqlNodeList
                ? new Term.Value(using.match(left, right, join), Terms.lineOf(join))
                : Terms.of(join.getCondition());
        Relation kept = (kind == Join.Kind.RIGHT ? right : left).relation();
        Block other = new Block(
                queries, (kind == Join.Kind.RIGHT ? left : right).relation(), outer.inner(fieldsOf(left, right)));
        if ((kind == Join.Kind.RIGHT || kind == Join.Kind.FULL)
                && !Correlations.between(left.relation(), right.relation()).isEmpty()) {
            throw new SqlException("the right side of a " + kind + " JOIN uses the left one: use JOIN or LEFT JOIN");
        }
        Relation joined = connect(kind == Join.Kind.RIGHT ? Join.Kind.LEFT : kind, kept, other, on, lookedUp != null);
        return new Rows(joined, using.fields()).computed(queries.variables);
    }

    private Rows optional(Rows side) {
        Reference mark = queries.marksRows ? queries.variables.create("present", Expressions.BOOLEAN) : null;
        return new Rows(
                mark == null ? side.relation() : side.relation().extend(Map.of(mark, Field.ALWAYS)),
                map(side.fields(), field -> field.optional(mark)));
    }

    private Relation connect(Join.Kind kind, Relation left, Block right, Term on, boolean lookup) {
        if (!on.hasSubquery() && Correlations.between(left, right.relation).isEmpty()) {
            return new Joined(kind, left, right.relation, Expressions.conjuncts(List.of(right.condition(on))), lookup);
        } else if (lookup || kind == Join.Kind.FULL) {
            throw on.refusal("ON of a FULL or FOR SYSTEM_TIME join has a subquery: move it into one of the sides");
        }
        Correlations correlations = new Correlations(queries.variables);
        if (kind == Join.Kind.INNER) {
            right.relation = correlations.lateral(left, right.relation);
        }
        right.filter(on);
        return kind == Join.Kind.INNER ? right.relation : correlations.join(kind, left, right.relation);
    }

    /** Returns a table without its FOR SYSTEM_TIME, or null if it has none. */
    private static @Nullable SqlNode withoutSnapshot(SqlNode node, Rows left) {
        if (node instanceof SqlCall alias && node.getKind() == SqlKind.AS) {
            SqlNode table = withoutSnapshot(alias.operand(0), left);
            return table == null
                    ? null
                    : alias.getOperator()
                            .createCall(
                                    node.getParserPosition(),
                                    concat(
                                            List.of(table),
                                            alias.getOperandList().subList(1, alias.operandCount())));
        }
        if (!(node instanceof SqlSnapshot snapshot)) {
            return null;
        }
        Term time = Terms.of(snapshot.getPeriod());
        boolean present = time instanceof Term.Name name
                ? name.last().matches("proc_?time|current_timestamp")
                        && Names.matching(name.last(), left.fields(), Field::name)
                                .isEmpty()
                : time.operands().isEmpty() && (time.is("proctime") || time.is("now"));
        if (!present) {
            throw time.refusal(
                    "a table's earlier rows are not kept: write FOR SYSTEM_TIME AS OF now() for the present ones");
        }
        return snapshot.getTableRef();
    }
}
