package dev.millrace.sql.planner.algebra;

import static dev.millrace.sql.planner.algebra.Expressions.map;
import static dev.millrace.sql.planner.algebra.Expressions.references;

import dev.millrace.sql.plan.Aggregate;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Reference;
import dev.millrace.sql.plan.Join;
import dev.millrace.sql.plan.Node;
import dev.millrace.sql.plan.Rank;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.plan.SqlType;
import dev.millrace.sql.planner.algebra.Relation.Ranked;
import dev.millrace.sql.planner.algebra.Relation.Source;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Creates and names the variables of a text's queries, and bounds their size. */
public final class Variables {
    /** The tables of one FROM, or the subqueries of one SELECT. The time to plan them grows with the cube of their number. */
    public static final int JOINS_MAX = 100;

    private static final int OPERATORS_MAX = 5_000;
    private static final int VARIABLES_MAX = 50_000;

    private final List<String> names = new ArrayList<>();
    private final Set<Reference> sharedRankings = new HashSet<>();
    private int operators;
    private int earlierVariables;

    public static SqlException tooLarge() {
        return new SqlException("the query is too large or too deeply nested: split it into several jobs");
    }

    /** Begins a statement. The limits are for each one. */
    public void onStatement() {
        operators = 0;
        earlierVariables = names.size();
    }

    public Reference create(String name, SqlType type) {
        if (names.size() - earlierVariables == VARIABLES_MAX) {
            throw tooLarge();
        }
        names.add(name);
        return new Reference(names.size() - 1, type);
    }

    /** Creates a variable with the name and type of a value. */
    public Reference like(Expression value) {
        return create(nameOf(value), value.type());
    }

    /** Returns the name of a variable. Another value is named after its first variable. */
    public String nameOf(Expression value) {
        return references(List.of(value)).stream()
                .map(variable -> names.get(variable.column()))
                .findFirst()
                .orElse("value");
    }

    public void rename(Reference variable, String name) {
        names.set(variable.column(), name);
    }

    public Source source(Node node) {
        count(node);
        return new Source(node, map(node.columns(), column -> create(column.name(), column.type())));
    }

    /** Notes one more use of a relation. */
    public Relation share(Relation relation) {
        countOperator();
        if (relation instanceof Ranked ranked && ranked.kind() == Rank.Kind.ROW_NUMBER) {
            sharedRankings.add(ranked.number());
        } else if (relation instanceof Relation.Framed framed) {
            sharedRankings.addAll(framed.added());
        } else if (relation instanceof Source source) {
            count(source.node());
        }
        relation.inputs().forEach(this::share);
        return relation;
    }

    /** Returns whether a ranking has several uses, all of which must pick the same ones of tied rows. */
    public boolean isShared(Relation.Unary ranking) {
        return sharedRankings.containsAll(ranking.added());
    }

    public void countOperator() {
        if (++operators > OPERATORS_MAX) {
            throw tooLarge();
        }
    }

    /** Counts a view's operators down to its joins and aggregates, once for each way to them. Unions of unions could otherwise repeat a row without bound. */
    private void count(Node node) {
        countOperator();
        if (!(node instanceof Join || node instanceof Aggregate)) {
            node.inputs().forEach(this::count);
        }
    }
}
