package dev.millrace.sql.planner.syntax;

import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Literal;
import dev.millrace.sql.plan.SqlException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.util.Litmus;

/** An expression as it is written. */
public sealed interface Term {

    int line();

    /** Returns the function of a call, or an empty text. It is in upper case for syntax that is no plain function. */
    default String function() {
        return "";
    }

    default List<Term> operands() {
        return List.of();
    }

    default int size() {
        return 1;
    }

    default Term operand(int at) {
        return operands().get(at);
    }

    default boolean is(String function) {
        return function().equals(function);
    }

    /** Returns the values of a row, or else this term. */
    default List<Term> members() {
        return is("ROW") ? operands() : List.of(this);
    }

    /** Returns the outermost matching terms, without those inside of subqueries. */
    @SuppressWarnings("MixedMutabilityReturnType")
    default List<Term> find(Predicate<Term> wanted) {
        if (wanted.test(this)) {
            return List.of(this);
        }
        List<Term> found = new ArrayList<>();
        operands().forEach(operand -> found.addAll(operand.find(wanted)));
        return found;
    }

    /** Returns whether two terms differ only in their lines. */
    default boolean repeats(Term other) {
        if (this instanceof Name name) {
            return other instanceof Name same && name.parts.equals(same.parts);
        } else if (this instanceof Value value) {
            return other instanceof Value same && value.expression.equals(same.expression);
        } else if (this instanceof Subquery subquery) {
            return other instanceof Subquery same && subquery.query.equalsDeep(same.query, Litmus.IGNORE);
        }
        return other.is(function())
                && operands().size() == other.operands().size()
                && IntStream.range(0, operands().size())
                        .allMatch(at -> operand(at).repeats(other.operand(at)));
    }

    default boolean hasSubquery() {
        return !find(Subquery.class::isInstance).isEmpty();
    }

    /** Returns the text of a literal, or an empty one. */
    default String text() {
        return this instanceof Value value && value.expression instanceof Literal literal
                ? Objects.toString(literal.text(), "")
                : "";
    }

    default SqlException refusal(String message) {
        return new SqlException(message, line(), null);
    }

    /** @param parts end with an empty one for a star */
    record Name(List<String> parts, int line) implements Term {
        public String last() {
            return parts.get(parts.size() - 1);
        }
    }

    /** A literal, or a column that a star stands for. */
    record Value(Expression expression, int line) implements Term {}

    record Subquery(SqlNode query, int line) implements Term {}

    record Call(String function, List<Term> operands, int line, int size) implements Term {
        private static final int SIZE_MAX = 20_000;

        Call(String function, List<Term> operands, int line) {
            this(function, operands, line, sizeOf(function, operands));
            if (size > SIZE_MAX) {
                throw refusal("the expression is too large: compute its parts in a subquery");
            }
        }

        /** IN repeats its value for each item that is no constant. */
        private static int sizeOf(String function, List<Term> operands) {
            long repeats = !function.equals("in")
                    ? 0
                    : operands.stream()
                                    .skip(1)
                                    .filter(item -> !item.find(part -> part instanceof Name || part instanceof Subquery)
                                            .isEmpty())
                                    .count()
                            * operands.get(0).size();
            return (int) Math.min(
                    Integer.MAX_VALUE,
                    1 + repeats + operands.stream().mapToLong(Term::size).sum());
        }
    }
}
