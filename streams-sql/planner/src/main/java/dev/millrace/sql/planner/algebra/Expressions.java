package dev.millrace.sql.planner.algebra;

import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.expression.ComparisonKeys;
import dev.millrace.sql.expression.Evaluators;
import dev.millrace.sql.expression.ExpressionText;
import dev.millrace.sql.expression.ForeignTypes;
import dev.millrace.sql.expression.Functions;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Literal;
import dev.millrace.sql.plan.Expression.Reference;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.plan.SqlType;
import dev.millrace.streams.record.UnfitValueException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Builds expressions and lists of them, and takes them apart. Every collection keeps its order, so plans repeat. */
public final class Expressions {
    public static final SqlType BOOLEAN = SqlType.of(ValueType.BOOLEAN);
    public static final SqlType BIGINT = SqlType.of(ValueType.INT64);
    public static final Expression TRUE = new Literal("true", BOOLEAN);
    public static final Expression FALSE = new Literal("false", BOOLEAN);

    private Expressions() {}

    public static Expression call(String function, Expression... arguments) {
        return Functions.call(function, List.of(arguments));
    }

    public static Expression bigint(long value) {
        return new Literal(Long.toString(value), BIGINT);
    }

    public static Expression and(List<Expression> all) {
        return all.size() > 1 ? Functions.call("and", all) : all.isEmpty() ? TRUE : all.get(0);
    }

    public static Expression or(List<Expression> all) {
        return all.size() > 1 ? Functions.call("or", all) : all.get(0);
    }

    public static boolean isCall(Expression expression, String... functions) {
        return expression instanceof Expression.Call call && List.of(functions).contains(call.function());
    }

    public static List<Expression> arguments(Expression expression) {
        return expression instanceof Expression.Call call ? call.arguments() : List.of();
    }

    /** Splits conditions at AND, and takes out the factors that all branches of an OR have. */
    public static List<Expression> conjuncts(List<Expression> conditions) {
        Set<Expression> all = new LinkedHashSet<>();
        for (Expression condition : conditions) {
            if (isCall(condition, "and")) {
                all.addAll(conjuncts(arguments(condition)));
            } else if (isCall(condition, "or")) {
                List<List<Expression>> branches = map(arguments(condition), branch -> conjuncts(List.of(branch)));
                List<Expression> common = new ArrayList<>(branches.get(0));
                branches.forEach(common::retainAll);
                all.addAll(common);
                all.add(or(map(branches, branch -> and(without(branch, common)))));
            } else if (!condition.equals(TRUE)) {
                all.add(condition);
            }
        }
        return List.copyOf(all);
    }

    public static Set<Reference> references(Collection<? extends Expression> expressions) {
        Set<Reference> found = new LinkedHashSet<>();
        for (Expression expression : expressions) {
            found.addAll(
                    expression instanceof Reference variable ? List.of(variable) : references(arguments(expression)));
        }
        return found;
    }

    /** Returns whether an expression uses no other variables than these. */
    public static boolean within(Expression expression, Collection<Reference> variables) {
        return variables.containsAll(references(List.of(expression)));
    }

    public static boolean isConstant(Expression expression) {
        return within(expression, List.of());
    }

    /** Replaces the outermost parts for which there is a replacement. */
    public static Expression replace(Expression expression, Map<? extends Expression, ? extends Expression> others) {
        Expression other = others.get(expression);
        if (other == null && expression instanceof Expression.Call call) {
            return new Expression.Call(
                    call.function(), map(call.arguments(), part -> replace(part, others)), call.type());
        }
        return other == null ? expression : other;
    }

    /** Returns the value of a constant; null for NULL, and for an expression that has variables or fails. */
    public static @Nullable Object valueOf(Expression expression) {
        try {
            return isConstant(expression) ? Evaluators.of(expression).evaluate(new Object[0]) : null;
        } catch (UnfitValueException e) {
            // The job reports the failure if a row ever gets there.
            return null;
        }
    }

    public static boolean isTimestamp(Expression value) {
        return value.type().kind() == ValueType.TIMESTAMP || value.type().kind() == ValueType.LOCAL_TIMESTAMP;
    }

    /** Returns whether the engine can group, order and join by a type. */
    public static boolean isKey(SqlType type) {
        return !Set.of(ValueType.JSON, ValueType.MAP, ValueType.INTERVAL).contains(type.kind())
                && !ForeignTypes.ignoresCase(type)
                && type.members().stream().allMatch(member -> isKey(member.type()));
    }

    /** Returns whether a value sorts here as it does in its database. */
    public static boolean isSortable(Expression value) {
        SqlType key = ComparisonKeys.forOrder(value).type();
        return isKey(key) && key.foreign() == null && value.type().kind() != ValueType.JSON;
    }

    public static <T extends Expression> T requireKey(T value, String use) {
        if (!isKey(value.type())) {
            throw new SqlException(use + " can't compare values of type " + ExpressionText.of(value.type())
                    + (value.type().kind() == ValueType.INTERVAL
                            ? ": use extract(epoch FROM ...)"
                            : ": take a part of the value, or cast it to "
                                    + (value.type().equals(SqlType.of(ValueType.JSON)) ? "jsonb" : "text")));
        }
        return value;
    }

    /** Returns a value that has an equality. The engine must get its {@linkplain ComparisonKeys#forEquality key}. */
    public static Expression requireEquality(Expression value, String use) {
        requireKey(ComparisonKeys.forEquality(value), use);
        return value;
    }

    /** Returns a value that has an order. The engine must get its {@linkplain ComparisonKeys#forOrder key}. */
    public static Expression requireOrder(Expression value, String use) {
        ForeignTypes.requireOrder(value.type(), use);
        return requireEquality(value, use);
    }

    public static <T> List<T> concat(Collection<? extends T> first, Collection<? extends T> second) {
        List<T> all = new ArrayList<>(first);
        all.addAll(second);
        return all;
    }

    public static <T> List<T> only(Collection<T> all, Predicate<T> wanted) {
        return all.stream().filter(wanted).toList();
    }

    public static <T> List<T> without(Collection<T> all, Collection<?> others) {
        return only(all, one -> !others.contains(one));
    }

    public static <T, R> List<R> map(Collection<T> all, Function<? super T, ? extends R> change) {
        List<R> changed = new ArrayList<>();
        all.forEach(one -> changed.add(change.apply(one)));
        return Collections.unmodifiableList(changed);
    }

    public static <K, V> Map<K, V> zip(List<? extends K> keys, List<? extends V> values) {
        Map<K, V> pairs = new LinkedHashMap<>();
        IntStream.range(0, keys.size()).forEach(at -> pairs.put(keys.get(at), values.get(at)));
        return pairs;
    }
}
