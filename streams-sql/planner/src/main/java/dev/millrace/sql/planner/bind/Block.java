package dev.millrace.sql.planner.bind;

import static dev.millrace.sql.planner.algebra.Expressions.call;
import static dev.millrace.sql.planner.algebra.Expressions.concat;
import static dev.millrace.sql.planner.algebra.Expressions.map;
import static dev.millrace.sql.planner.algebra.Expressions.only;
import static dev.millrace.sql.planner.algebra.Expressions.references;
import static dev.millrace.sql.planner.algebra.Expressions.replace;
import static dev.millrace.sql.planner.algebra.Expressions.requireEquality;
import static dev.millrace.sql.planner.algebra.Expressions.without;
import static dev.millrace.sql.planner.algebra.Expressions.zip;
import static java.util.Objects.requireNonNull;

import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.expression.Collations;
import dev.millrace.sql.expression.ComparisonKeys;
import dev.millrace.sql.expression.Evaluators;
import dev.millrace.sql.expression.ExpressionText;
import dev.millrace.sql.expression.Functions;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Literal;
import dev.millrace.sql.plan.Expression.Reference;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.plan.SqlType;
import dev.millrace.sql.plan.UserFunction;
import dev.millrace.sql.planner.algebra.Equality;
import dev.millrace.sql.planner.algebra.Expressions;
import dev.millrace.sql.planner.algebra.Measure;
import dev.millrace.sql.planner.algebra.Relation;
import dev.millrace.sql.planner.algebra.Relation.Grouped;
import dev.millrace.sql.planner.algebra.Relation.Order;
import dev.millrace.sql.planner.algebra.Variables;
import dev.millrace.sql.planner.syntax.Term;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The relation of one SELECT while it is built. Binding an expression adds its subqueries and rankings to it. */
final class Block {
    private static final int DEPTH_MAX = 150;

    final Queries queries;
    Relation relation;
    Scope scope;

    /** The order in which the rows come from a subquery. */
    List<Order> order = List.of();

    /** The conditions of AND, OR and CASE under which the present term is needed. */
    private List<Expression> guards = List.of();

    /** Terms that are bound already, such as aggregates. */
    final IdentityHashMap<Term, Expression> bound = new IdentityHashMap<>();

    private final IdentityHashMap<Term, String> columnNames = new IdentityHashMap<>();
    private final Map<Expression, Reference> groups = new HashMap<>();
    private final Set<Reference> ungrouped = new HashSet<>();
    private int depth;
    private int subqueries;

    Block(Queries queries, Relation relation, Scope scope) {
        this.queries = queries;
        this.relation = relation;
        this.scope = scope;
    }

    /** Gives a line to the refusals of some work that have none. */
    static <T> T at(int line, Supplier<T> work) {
        try {
            return work.get();
        } catch (SqlException e) {
            throw e.at(line);
        }
    }

    Expression value(Term term) {
        Expression value = replace(collated(bind(term)), groups);
        requireGrouped(references(List.of(value)), term);
        return value;
    }

    /** Returns the key by which the engine tells the values of a term apart. */
    Expression key(Term term, String use) {
        return ComparisonKeys.forEquality(comparable(term, use));
    }

    Expression comparable(Term term, String use) {
        return at(term.line(), () -> requireEquality(value(term), use));
    }

    Expression condition(Term term) {
        Expression value = value(term);
        if (value.type().kind() != ValueType.BOOLEAN
                && !(value instanceof Literal && value.type().kind() == ValueType.STRING)) {
            throw SqlException.ofTypes("the condition is of type " + ExpressionText.of(value.type())
                            + ", not boolean: compare it with a value")
                    .at(term.line());
        }
        return at(term.line(), () -> Functions.cast(value, Expressions.BOOLEAN));
    }

    /** Returns the name that a bound term has without AS. */
    String nameOf(Term term) {
        return Names.of(term, column -> requireNonNull(columnNames.get(column)));
    }

    /** Returns a column of the relation for each value. */
    List<Reference> columns(List<Expression> values) {
        Rows rows = Rows.of(relation, map(values, queries.variables::nameOf), values)
                .computed(queries.variables);
        relation = rows.relation();
        return rows.columns();
    }

    /** Aggregates the relation. Later terms can use only these values and the measures. */
    List<Reference> group(List<Expression> values, Map<Reference, Measure> measures) {
        List<Reference> columns = columns(values);
        replaceByGroups(
                Grouped.byEquality(relation, columns.stream().distinct().toList(), measures, queries.variables),
                zip(values, columns));
        return columns;
    }

    /** @param columns of the groups, by the values that they stand for */
    void replaceByGroups(Grouped grouped, Map<Expression, Reference> columns) {
        ungrouped.addAll(without(relation.outputs(), columns.values()));
        groups.putAll(columns);
        groups.keySet().removeIf(Expressions::isConstant);
        relation = grouped;
        order = List.of();
    }

    /** Gives columns of the input a value for each group. */
    void restore(Map<Reference, Expression> values) {
        relation = relation.extend(values);
        ungrouped.removeAll(values.keySet());
    }

    /** Filters the relation. Subqueries see only the rows that pass the rest, and conditions that can fail come last. */
    void filter(Term condition) {
        List<Term> parts = condition.find(term -> !term.is("and"));
        List<Expression> plain = Expressions.conjuncts(map(only(parts, term -> !term.hasSubquery()), this::condition));
        boolean joins = plain.stream().anyMatch(part -> Evaluators.mayFail(part) && Equality.isCandidate(part));
        List<Expression> last = condition.hasSubquery() && !joins ? only(plain, Evaluators::mayFail) : List.of();
        relation = relation.filter(without(plain, last));
        for (Term part : only(parts, Term::hasSubquery)) {
            relation = at(part.line(), () -> new Subqueries(this).filtered(part));
        }
        relation = relation.filter(last);
    }

    Rows subquery(Term term) {
        if (!(term instanceof Term.Subquery subquery)) {
            throw term.refusal("a query is missing: write (SELECT ...)");
        } else if (++subqueries > Variables.JOINS_MAX) {
            throw Variables.tooLarge().at(term.line());
        }
        Rows rows = queries.bind(subquery.query(), scope);
        requireGrouped(concat(rows.relation().free(), references(rows.values())), term);
        columnNames.put(term, rows.names().get(0));
        return guards.isEmpty() ? rows : new Rows(guarded(rows.relation()), rows.fields());
    }

    /** A subquery is computed for all rows. An array that it makes of the outer row must not fail for those that don't need it. */
    private Relation guarded(Relation subquery) {
        if (subquery instanceof Relation.Unnested set
                && Evaluators.mayFail(set.expressions().get(0))
                && !Collections.disjoint(references(set.expressions()), relation.outputs())) {
            Expression array = call(
                    "case",
                    replace(Expressions.and(guards), groups),
                    set.expressions().get(0));
            return new Relation.Unnested(guarded(set.input()), List.of(array), set.outer(), set.added());
        }
        return subquery.mapInputs(this::guarded);
    }

    private List<Expression> operandsOf(Term term) {
        List<Expression> outer = guards;
        List<Expression> operands = new ArrayList<>();
        for (Term operand : term.operands()) {
            guards = operand.hasSubquery() ? concat(outer, guardsAfter(term, operands)) : outer;
            operands.add(bind(operand));
        }
        guards = outer;
        return operands.stream().allMatch(Literal.class::isInstance) ? map(operands, this::collated) : operands;
    }

    private static List<Expression> guardsAfter(Term term, List<Expression> earlier) {
        return switch (term.function()) {
            case "and" -> map(earlier, test -> call("is not false", test));
            case "or" -> map(earlier, test -> call("is not true", test));
            case "case" ->
                IntStream.iterate(0, at -> at < earlier.size(), at -> at + 2)
                        .mapToObj(at -> call(at == earlier.size() - 1 ? "is true" : "is not true", earlier.get(at)))
                        .toList();
            default -> List.of();
        };
    }

    private void requireGrouped(Collection<Reference> used, Term term) {
        for (Reference variable : used) {
            if (ungrouped.contains(variable)) {
                throw term.refusal("the column '" + queries.variables.nameOf(variable)
                        + "' is not grouped: add it to GROUP BY, or use it in an aggregate");
            }
        }
    }

    private Expression bind(Term term) {
        if (++depth > DEPTH_MAX) {
            throw Variables.tooLarge().at(term.line());
        }
        Expression known = bound.get(term);
        Expression value = known != null ? known : at(term.line(), () -> compute(term));
        depth--;
        // A literal takes the collation of the text that it meets, even if that has none.
        return term instanceof Term.Call && known == null && !(value instanceof Literal) ? collated(value) : value;
    }

    Expression collated(Expression value) {
        return Collations.withDefault(value, queries.catalog, () -> map(scope.fields(), Field::value));
    }

    private Expression column(Term.Name name) {
        if (name.last().isEmpty()) {
            throw new SqlException("* is not a value: name a column");
        } else if (name.parts().size() == 1
                && name.last().matches("current_(date|time|timestamp)|localtime(stamp)?")
                && scope.find("", name.last()) == null) {
            columnNames.put(name, name.last());
            return call(name.last());
        }
        Field field = scope.resolve(name.parts());
        columnNames.put(name, field.name());
        return field.value();
    }

    private Expression compute(Term term) {
        if (term instanceof Term.Name name) {
            return column(name);
        } else if (term instanceof Term.Value value) {
            return value.expression();
        } else if (term instanceof Term.Subquery || term.is("EXISTS") || term.is("ANY") || term.is("ARRAY_QUERY")) {
            return new Subqueries(this).value(term);
        } else if (Aggregates.isAggregate(term) || term.is("OVER") || TableFunctions.returnsSet(term)) {
            String name = (term.is("OVER") || term.is("FILTER") ? term.operand(0) : term).function();
            throw new SqlException(name + "() is not allowed here: compute it in the SELECT list of a subquery");
        } else if (term.is("CAST") && term.operands().size() == 2) {
            String type = term.operand(1).text();
            boolean isEmptyArray = term.operand(0).is("ARRAY") && type.endsWith("[]");
            return Casts.of(
                    isEmptyArray ? new Literal("{}", SqlType.of(ValueType.STRING)) : bind(term.operand(0)), type);
        } else if (term.is("COLLATE")) {
            return Collations.collate(
                    bind(term.operand(0)), term.operand(1).text(), map(scope.fields(), Field::value), queries.catalog);
        } else if (term.is("field") && term.operands().size() == 2) {
            return Scope.member(bind(term.operand(0)), term.operand(1).text()).value();
        }
        List<UserFunction> overloads = queries.catalog.functions(term.function());
        if (!overloads.isEmpty()) {
            return Functions.call(overloads, map(term.operands(), this::bind));
        }
        Unsupported.refuse(term.function());
        return Functions.call(term.function(), operandsOf(term));
    }
}
