package dev.millrace.sql.expression;

import dev.millrace.rows.type.ValueType;
import dev.millrace.rows.value.Numbers;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Call;
import dev.millrace.sql.plan.Expression.Literal;
import dev.millrace.sql.plan.Expression.Reference;
import dev.millrace.sql.plan.SqlType;
import dev.millrace.sql.plan.UserFunction;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Writes expressions and types as SQL, for people to read. */
public final class ExpressionText {

    private static final int COMPARISON = 4;
    private static final int TIGHTEST = 9;

    private ExpressionText() {}

    public static String of(SqlType type) {
        return Types.name(type);
    }

    public static String of(Expression expression, List<Column> columns) {
        return operand(expression, columns, 0);
    }

    private static String operand(Expression expression, List<Column> columns, int outer) {
        if (expression instanceof Call call) {
            return precedence(call) < outer ? "(" + call(call, columns) + ")" : call(call, columns);
        }
        return expression instanceof Literal literal
                ? literal(literal.text(), literal.type())
                : columns.get(((Reference) expression).column()).name();
    }

    private static String literal(@Nullable String text, SqlType type) {
        if (text == null) {
            return "NULL";
        }
        if (type.kind() == ValueType.BOOLEAN) {
            return String.valueOf(TextInput.valueOf(new Literal(text, type)));
        }
        if (Types.widens(type.kind(), ValueType.FLOAT64) && Numbers.notFinite(text) == null) {
            return text;
        }
        String quoted = "'" + text.replace("'", "''") + "'";
        return type.kind() == ValueType.STRING || type.kind() == ValueType.ARRAY ? quoted : of(type) + " " + quoted;
    }

    private static String call(Call call, List<Column> columns) {
        String name = UserFunction.nameOf(call.function());
        int precedence = precedence(call);
        boolean isSuffix = name.matches("cast|field|item|collate");
        List<String> parts = new ArrayList<>();
        for (Expression argument : call.arguments()) {
            boolean chains = isSuffix
                    || (parts.isEmpty()
                            && precedence != COMPARISON
                            && call.arguments().size() > 1);
            parts.add(operand(
                    argument, columns, precedence == TIGHTEST && !isSuffix ? 0 : precedence + (chains ? 0 : 1)));
        }
        String word = name.toUpperCase(Locale.ROOT).replace("SIMILAR", "SIMILAR TO");
        return switch (name) {
            case "cast" -> parts.get(0) + "::" + of(call.type());
            case "collate" ->
                parts.get(0) + " COLLATE \"" + Types.element(call.type()).collation() + "\"";
            case "field" -> parts.get(0) + "." + parts.get(1).replace("'", "");
            case "item" -> parts.get(0) + "[" + parts.get(1) + "]";
            case "array" -> "ARRAY" + parts;
            case "extract" -> "extract(" + parts.get(0).replace("'", "") + " FROM " + parts.get(1) + ")";
            case "position" -> "position(" + String.join(" IN ", parts) + ")";
            case "in" -> parts.get(0) + " IN (" + String.join(", ", parts.subList(1, parts.size())) + ")";
            case "= any" -> parts.get(0) + " = ANY (" + parts.get(1) + ")";
            case "like", "ilike", "similar" ->
                parts.get(0) + " " + word + " " + String.join(" ESCAPE ", parts.subList(1, parts.size()));
            case "case" ->
                IntStream.range(0, parts.size())
                        .mapToObj(at ->
                                (at % 2 == 1 ? "THEN " : at + 1 < parts.size() ? "WHEN " : "ELSE ") + parts.get(at))
                        .collect(Collectors.joining(" ", "CASE ", " END"));
            default -> {
                if (precedence == TIGHTEST) {
                    yield name + "(" + String.join(", ", parts) + ")";
                }
                if (parts.size() > 1 || name.equals("and") || name.equals("or")) {
                    yield String.join(" " + word + " ", parts);
                }
                yield name.startsWith("is ") ? parts.get(0) + " " + word : word + " " + parts.get(0);
            }
        };
    }

    private static int precedence(Call call) {
        String name = UserFunction.nameOf(call.function());
        return switch (name) {
            case "or" -> 1;
            case "and" -> 2;
            case "not" -> 3;
            case "=", "<>", "<", "<=", ">", ">=", "in", "like", "ilike", "similar" -> COMPARISON;
            case "+", "-" -> 6;
            case "*", "/", "%" -> 7;
            case "^" -> 8;
            default -> name.contains(" ") ? COMPARISON : Character.isLetter(name.charAt(0)) ? TIGHTEST : 5;
        };
    }
}
