package dev.millrace.sql.expression;

import dev.millrace.rows.NearestName;
import dev.millrace.rows.Printable;
import dev.millrace.rows.contract.problem.HelpPage;
import dev.millrace.rows.contract.problem.Text;
import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Literal;
import dev.millrace.sql.plan.Expression.Reference;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.plan.SqlType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The names of types, and the conversions that need no cast. */
final class Types {

    static final SqlType TEXT = SqlType.of(ValueType.STRING);

    /** A type converts to those after it. */
    private static final List<List<ValueType>> WIDENINGS = List.of(
            List.of(
                    ValueType.INT8,
                    ValueType.INT16,
                    ValueType.INT32,
                    ValueType.INT64,
                    ValueType.DECIMAL,
                    ValueType.FLOAT32,
                    ValueType.FLOAT64),
            List.of(ValueType.DATE, ValueType.LOCAL_TIMESTAMP, ValueType.TIMESTAMP),
            List.of(ValueType.TIME, ValueType.TIME_WITH_ZONE),
            List.of(ValueType.DURATION, ValueType.INTERVAL));

    private static final Map<String, ValueType> BY_NAME = new HashMap<>();

    static {
        for (ValueType kind : ValueType.values()) {
            names(kind).forEach(name -> BY_NAME.put(name, kind));
        }
        BY_NAME.put("interval", ValueType.INTERVAL);
        BY_NAME.put("money", ValueType.STRING);
    }

    private Types() {}

    static List<String> names(ValueType kind) {
        return switch (kind) {
            case BOOLEAN -> List.of("boolean", "bool");
            case INT8 -> List.of("tinyint");
            case INT16 -> List.of("smallint", "int2");
            case INT32 -> List.of("integer", "int", "int4");
            case INT64 -> List.of("bigint", "int8");
            case FLOAT32 -> List.of("real", "float4");
            case FLOAT64 -> List.of("double precision", "float8", "float", "double");
            case DECIMAL -> List.of("numeric", "decimal");
            case STRING -> List.of("text", "varchar", "character varying");
            case JSON -> List.of("json", "jsonb");
            case UUID -> List.of("uuid");
            case BYTES -> List.of("bytea");
            case DATE -> List.of("date");
            case TIME -> List.of("time", "time without time zone");
            case TIME_WITH_ZONE -> List.of("timetz", "time with time zone");
            case TIMESTAMP -> List.of("timestamptz", "timestamp with time zone");
            case LOCAL_TIMESTAMP -> List.of("timestamp", "timestamp without time zone");
            case DURATION, INTERVAL -> List.of("interval");
            case ARRAY, MAP, STRUCT -> List.of();
        };
    }

    static boolean isKnown(String name) {
        return BY_NAME.containsKey(name);
    }

    static SqlException unknown(String type) {
        return unknown("type", type, BY_NAME.keySet());
    }

    static SqlType named(String name) {
        if (name.endsWith("[]")) {
            return arrayOf(named(name.substring(0, name.length() - 2)));
        }
        ValueType kind = BY_NAME.get(name);
        if (kind == null) {
            throw unknown(name);
        }
        return switch (name) {
            case "jsonb" -> SqlType.JSONB;
            case "money" -> Money.TYPE;
            default -> SqlType.of(kind);
        };
    }

    static SqlException unknown(String noun, String name, Set<String> known) {
        Text hint = NearestName.of(name, known)
                .map(nearest -> Text.of("did you mean " + nearest + "?"))
                .orElse(Text.of(HelpPage.SQL_FUNCTIONS.advice()));
        return new SqlException(Text.of("the " + noun + " " + Printable.line(name) + " is unknown: ", hint));
    }

    static String name(SqlType type) {
        return switch (type.kind()) {
            case ARRAY -> name(member(type, 0)) + "[]";
            case MAP -> "map(" + name(member(type, 0)) + ", " + name(member(type, 1)) + ")";
            case STRUCT ->
                type.members().stream()
                        .map(field -> field.name() + " " + name(field.type()))
                        .collect(Collectors.joining(", ", "row(", ")"));
            case STRING, JSON ->
                Objects.requireNonNullElse(type.foreign(), names(type.kind()).get(0));
            case DECIMAL ->
                type.precision() == 0 ? "numeric" : "numeric(" + type.precision() + "," + type.scale() + ")";
            default ->
                names(type.kind()).get(0)
                        + (type.scale() == SqlType.of(type.kind()).scale() ? "" : "(" + type.scale() + ")");
        };
    }

    static SqlType arrayOf(SqlType element) {
        return new SqlType(ValueType.ARRAY, 0, 0, List.of(new Column("element", element)));
    }

    static SqlType member(SqlType type, int at) {
        return type.members().get(at).type();
    }

    /** Returns the type of an array's innermost elements. Any other type is its own element. */
    static SqlType element(SqlType type) {
        return type.kind() == ValueType.ARRAY ? element(member(type, 0)) : type;
    }

    static SqlType withElement(SqlType type, SqlType element) {
        return type.kind() == ValueType.ARRAY ? arrayOf(withElement(member(type, 0), element)) : element;
    }

    static boolean isUnknown(Expression value) {
        return value instanceof Literal
                && value.type().kind() == ValueType.STRING
                && !value.type().equals(Money.TYPE);
    }

    static boolean isWhole(SqlType type) {
        return widens(type.kind(), ValueType.INT64);
    }

    static boolean hasSeconds(ValueType kind) {
        return SqlType.of(kind).scale() > 0;
    }

    static boolean widens(ValueType from, ValueType to) {
        for (List<ValueType> chain : WIDENINGS) {
            if (chain.contains(from)) {
                return chain.indexOf(from) <= chain.indexOf(to);
            }
        }
        return from == to;
    }

    /** Returns the type of another kind that keeps the digits of a type. */
    static SqlType widened(SqlType from, ValueType kind) {
        if (kind == ValueType.DECIMAL && isWhole(from)) {
            return SqlType.decimal(from.kind() == ValueType.INT64 ? 19 : 10, 0);
        }
        if (hasSeconds(from.kind()) && hasSeconds(kind)) {
            return new SqlType(kind, 0, from.scale(), List.of());
        }
        return from.kind() == kind ? from : SqlType.of(kind);
    }

    /** Converts to a common type, with a cast only if the Java value changes. */
    static Expression coerce(Expression value, SqlType type) {
        return Casting.isIdentity(value.type(), type) ? value : Functions.cast(value, type);
    }

    static SqlType common(List<Expression> values) {
        SqlType type = values.stream()
                .filter(value -> !isUnknown(value))
                .map(Expression::type)
                .reduce(Types::wider)
                .orElse(TEXT);
        for (Expression value : values) {
            if (value instanceof Literal literal && isUnknown(literal) && literal.text() != null) {
                type = wider(
                        type,
                        widens(type.kind(), ValueType.INTERVAL)
                                ? Functions.interval(literal.text()).type()
                                : unlimited(type));
            }
        }
        return Collations.inherited(type, values);
    }

    /** Returns the type as which a literal is read without rounding. */
    static SqlType unlimited(SqlType type) {
        if (type.kind() == ValueType.ARRAY) {
            return arrayOf(unlimited(member(type, 0)));
        }
        return type.members().isEmpty() && type.foreign() == null
                ? SqlType.of(type.kind()).collated(type.collation())
                : type;
    }

    private static SqlType wider(SqlType one, SqlType other) {
        if (one.equals(other)) {
            return one;
        }
        ValueType kind = widens(one.kind(), other.kind()) ? other.kind() : one.kind();
        if (!widens(other.kind(), kind)
                || one.members().size() != other.members().size()) {
            throw SqlException.ofTypes(
                    "the types " + name(one) + " and " + name(other) + " don't match: cast one of them");
        }
        if (kind == ValueType.INTERVAL) {
            return Intervals.resultType(List.of(new Reference(0, one), new Reference(1, other)));
        }
        SqlType a = widened(one, kind);
        SqlType b = widened(other, kind);
        if (kind == ValueType.DECIMAL && a.scale() != b.scale()) {
            return SqlType.of(kind);
        }
        List<Column> members = IntStream.range(0, a.members().size())
                .mapToObj(at -> new Column(a.members().get(at).name(), wider(member(a, at), member(b, at))))
                .toList();
        int precision = a.precision() == 0 || b.precision() == 0 ? 0 : Math.max(a.precision(), b.precision());
        return new SqlType(kind, precision, Math.max(a.scale(), b.scale()), members);
    }
}
