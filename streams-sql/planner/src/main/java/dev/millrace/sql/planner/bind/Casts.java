package dev.millrace.sql.planner.bind;

import static dev.millrace.sql.planner.algebra.Expressions.call;

import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.expression.Collations;
import dev.millrace.sql.expression.Functions;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Literal;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.plan.SqlType;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Casts to a type as it is written, with its digits or its length. */
final class Casts {
    private static final int DIGITS_MAX = 1000;
    private static final Pattern TYPE = Pattern.compile("([a-z0-9 ]+)(?:\\((\\d{1,8})(?:,(\\d{1,8}))?\\))?");

    private Casts() {}

    static Expression of(Expression value, String type) {
        if (type.matches("(varchar|char(acter)? varying)\\([1-9]\\d{0,7}\\)")) {
            return call("left", of(value, "text"), Functions.number(type.replaceAll("\\D", "")));
        } else if (type.matches("(char|character|bpchar)(\\([1-9]\\d{0,7}\\))?")) {
            // Like a column of this type, the value has no blanks at its end.
            String length = type.contains("(") || type.equals("bpchar") ? type.replaceFirst("\\w+", "") : "(1)";
            Expression text = call("rtrim", of(value, "varchar" + length));
            return Functions.cast(
                    text,
                    text.type().withLength(length.isEmpty() ? 0 : Integer.parseInt(length.replaceAll("\\D", ""))));
        } else if (type.startsWith("interval ")) {
            if (!(value instanceof Literal literal) || value.type().kind() != ValueType.STRING) {
                throw new SqlException("a cast to " + type + " is supported only for a literal: cast to interval");
            }
            return literal.text() == null
                    ? of(value, "interval")
                    : Functions.interval(literal.text(), type.substring("interval ".length()));
        } else if (type.equals("unknown") && value instanceof Literal) {
            return value;
        } else if (type.equals("jsonb")) {
            return call("jsonb", value);
        } else if (type.equals("interval")
                && (value.type().kind() == ValueType.DURATION || value.type().hasDaysAndTime())) {
            return value;
        } else if (type.equals("interval")
                && value instanceof Literal literal
                && literal.text() != null
                && value.type().kind() == ValueType.STRING) {
            return Functions.interval(literal.text());
        }
        return Functions.cast(value, Collations.inherited(typeOf(type), List.of(value)));
    }

    private static SqlType typeOf(String written) {
        if (written.endsWith("[]")) {
            return new SqlType(
                    ValueType.ARRAY, 0, 0, List.of(new Column("element", typeOf(written.replace("[]", "")))));
        }
        Matcher parts = TYPE.matcher(written);
        if (written.matches("(char|character|bpchar)(\\(.*)?")) {
            throw new SqlException("an array of " + written + " is not supported: use text[]");
        } else if (!parts.matches() || parts.group(2) == null) {
            return Functions.type(written);
        }
        SqlType type = Functions.type(parts.group(1));
        int digits = Integer.parseInt(parts.group(2));
        int scale = parts.group(3) == null ? 0 : Integer.parseInt(parts.group(3));
        if (type.kind() == ValueType.DECIMAL && digits > 0 && digits <= DIGITS_MAX && scale <= digits) {
            return SqlType.decimal(digits, scale);
        } else if (written.startsWith("time") && digits <= type.scale() && scale == 0) {
            return new SqlType(type.kind(), 0, digits, List.of());
        }
        throw new SqlException("the type " + written + " is not supported: leave out its parentheses");
    }

    /** Returns the name of a type in PostgreSQL's catalog. */
    static String nameOf(String type) {
        String name = type.replaceAll("[(\\[].*| without time zone|(?<=interval) .*", "");
        return switch (name) {
            case "smallint" -> "int2";
            case "int", "integer" -> "int4";
            case "bigint" -> "int8";
            case "real" -> "float4";
            case "float", "double precision" -> "float8";
            case "char", "character" -> "bpchar";
            case "decimal" -> "numeric";
            case "boolean" -> "bool";
            case "character varying" -> "varchar";
            default -> name.replace(" with time zone", "tz");
        };
    }
}
