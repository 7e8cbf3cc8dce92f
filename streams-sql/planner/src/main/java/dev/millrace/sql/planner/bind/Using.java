package dev.millrace.sql.planner.bind;

import static dev.millrace.sql.planner.algebra.Expressions.and;
import static dev.millrace.sql.planner.algebra.Expressions.concat;
import static dev.millrace.sql.planner.algebra.Expressions.map;
import static dev.millrace.sql.planner.algebra.Expressions.only;

import dev.millrace.sql.expression.Functions;
import dev.millrace.sql.plan.Expression;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.calcite.sql.JoinType;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlNodeList;

/** The columns of a join, of which USING and NATURAL merge those with one name. */
final class Using {
    private final List<Field> merged = new ArrayList<>();
    private final List<Field> others;

    Using(List<Field> fields) {
        others = new ArrayList<>(fields);
    }

    /** Merges the columns, and returns the join's condition. */
    Expression match(Rows left, Rows right, SqlJoin join) {
        Scope ofLeft = Scope.EMPTY.inner(left.fields());
        Scope ofRight = Scope.EMPTY.inner(right.fields());
        List<String> names = join.getCondition() instanceof SqlNodeList listed
                ? Queries.namesOf(listed)
                : only(
                        map(ofLeft.columnsOf(""), field -> field.name().toLowerCase(Locale.ROOT)),
                        name -> ofRight.find("", name) != null);
        List<Expression> conditions = new ArrayList<>();
        for (String name : names) {
            List<Field> pair = List.of(ofLeft.resolve(List.of(name)), ofRight.resolve(List.of(name)));
            List<Expression> values = map(pair, Field::value);
            conditions.add(Functions.call("=", values));
            merged.add(new Field(
                    pair.get(0).name(),
                    join.getJoinType() == JoinType.FULL
                            ? Functions.call("coalesce", values)
                            : Functions.cast(
                                    values.get(join.getJoinType() == JoinType.RIGHT ? 1 : 0),
                                    Functions.commonType(values))));
            others.replaceAll(field -> pair.contains(field)
                    ? new Field(field.table(), field.name(), field.value(), true, field.key(), field.present())
                    : field);
        }
        return and(conditions);
    }

    List<Field> fields() {
        return concat(merged, others);
    }
}
