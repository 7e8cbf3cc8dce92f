package dev.millrace.sql.planner.bind;

import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Literal;
import dev.millrace.sql.plan.Expression.Reference;
import dev.millrace.sql.planner.algebra.Expressions;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A column as a query can name it.
 *
 * @param table the name or alias that qualifies it; empty if there is none
 * @param qualifiedOnly whether a join with USING has merged it into another column
 * @param key of its table; empty if none is known
 * @param present true, or null in a row for which an outer join has found none of its table; missing if the join does not record that
 */
record Field(
        String table,
        String name,
        Expression value,
        boolean qualifiedOnly,
        List<Reference> key,
        @Nullable Expression present) {

    static final Expression ALWAYS = new Literal("true", Expressions.BOOLEAN);

    /** Stands for {@link #present} in the only column of a function, whose alias names that value and no row. */
    static final Expression NO_ROW = new Literal(null, Expressions.BOOLEAN);

    Field(String table, String name, Expression value, boolean qualifiedOnly, List<Reference> key) {
        this(table, name, value, qualifiedOnly, key, ALWAYS);
    }

    Field(String name, Expression value) {
        this("", name, value, false, List.of());
    }

    Field with(Expression other) {
        return new Field(table, name, other, qualifiedOnly, key, present);
    }

    Field withoutRow() {
        return new Field(table, name, value, qualifiedOnly, key, NO_ROW);
    }

    /** Returns this column on a side that an outer join may lack. The mark of an inner outer join stays. */
    Field optional(@Nullable Expression mark) {
        return ALWAYS.equals(present) ? new Field(table, name, value, qualifiedOnly, key, mark) : this;
    }
}
