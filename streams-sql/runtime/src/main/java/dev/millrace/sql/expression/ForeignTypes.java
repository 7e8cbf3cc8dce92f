package dev.millrace.sql.expression;

import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Literal;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.plan.SqlType;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Refuses the uses of a {@linkplain SqlType#foreign foreign} type for which its text gives another answer than the source does. No such
 * text has the order of its type. Only a label of an enum has one spelling, and only {@code citext} has equal values with unlike texts.
 */
public final class ForeignTypes {

    private static final Set<String> EQUALITIES = Set.of("=", "<>", "is distinct from", "is not distinct from");
    private static final Set<String> HARMLESS = Set.of(
            "is null,is not null,coalesce,case,single_value,item,cardinality,array_length,lower,upper,row".split(","));

    private ForeignTypes() {}

    public static boolean ignoresCase(SqlType type) {
        return "citext".equals(foreign(type));
    }

    public static void requireOrder(SqlType type, String use) {
        if (Types.element(type).equals(SqlType.JSONB)) {
            throw new SqlException(use + " does not know the order of jsonb: take a part of the value with ->>");
        } else if (foreign(type) != null && !Types.element(type).equals(Money.TYPE)) {
            throw new SqlException(use + " does not know the order of the source's type " + Types.name(type)
                    + ": number the values with CASE, or cast them to text");
        }
    }

    static Expression requireEnum(Expression value, Literal type) {
        if (!SqlType.ENUM.equals(foreign(value.type()))) {
            throw Types.unknown(String.valueOf(type.text()));
        }
        return value;
    }

    static void check(String function, List<Expression> arguments) {
        for (Expression argument : arguments) {
            SqlType type = argument.type();
            String foreign = foreign(type);
            if (ComparisonKeys.ORDERS.contains(function)) {
                requireOrder(type, function);
            } else if (foreign != null
                    && !foreign.equals(SqlType.ENUM)
                    && !HARMLESS.contains(function)
                    && !Family.DOCUMENTS.has(function)
                    && !(Types.element(type).equals(Money.TYPE)
                            && (function.equals("array") || ComparisonKeys.EQUALITIES.contains(function)))
                    && !isExactEquality(function, type, arguments)) {
                throw unsupported(function, type);
            }
        }
    }

    static SqlException unsupported(String function, SqlType type) {
        return new SqlException(function + " does not support the source's type " + Types.name(type) + ": cast it to "
                + (type.equals(Money.TYPE) ? "numeric or text" : "text"));
    }

    private static boolean isExactEquality(String function, SqlType type, List<Expression> arguments) {
        return EQUALITIES.contains(function)
                && !ignoresCase(type)
                && arguments.stream().map(Expression::type).allMatch(type::equals);
    }

    private static @Nullable String foreign(SqlType type) {
        return Types.element(type).kind() == ValueType.STRING
                ? Types.element(type).foreign()
                : null;
    }
}
