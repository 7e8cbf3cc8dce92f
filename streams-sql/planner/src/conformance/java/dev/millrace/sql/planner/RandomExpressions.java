package dev.millrace.sql.planner;

import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes random expressions that never fail, and whose values do not tell 1.0 from 1.00. */
record RandomExpressions(Random random, RandomQueries queries) {

    /** In a form, a type's initial between braces stands for an expression of it. */
    enum Type {
        INTEGER("0; 1; 2; 3; (-1); NULL::int", """
                ({I} + {I}); ({I} - {I}); ({I} * {I} % 7); ({I} / nullif({I}, 0)); abs({I}); length({T}); ({B})::int; cardinality({A});
                ({A})[1]; position('a' IN {T}); (({N}) % 100)::int; ({D} - {D}); extract(day FROM now() - {D})::int"""),
        NUMERIC("0.0; 1.0; 1.00; 1.5; 2::numeric; NULL::numeric", """
                ({N} + {N}); ({N} - {I}); ({N} * {N} % 50); round({N} / nullif({N}, 0), 3); round({N}, 1); ({I})::numeric; floor({N});
                extract(day FROM {D})"""),
        FLOAT("0::float8; 1.5::float8; NULL::float8", "({F} + {F}); ({F} - {I}); ({I})::float8; abs({F})"),
        TEXT("'a'::text; 'b'::text; ''::text; NULL::text", """
                ({T} || {T}); upper({T}); left({T}, 1); concat({T}, {I}); ({I})::text; replace({T}, 'a', 'b'); array_to_string({A}, '')"""),
        DATE(
                "date '2024-02-29'; NULL::date",
                "({D} + 1); date_trunc('month', {D})::date; now()::date; coalesce({D}, now())::date"),
        ARRAY("ARRAY[1, 2]; '{}'::int[]; NULL::int[]", "ARRAY[({I})::int, 2]; ({A} || {A}); array_remove({A}, 1)"),
        BOOLEAN("true; false; NULL::bool", """
                ({B} AND {B}); ({B} OR {B}); ({B} OR {B}); (NOT {B}); ({B} IS NOT TRUE); ({I} BETWEEN {I} AND {I}); ({I} IN (1, 2, {I}));
                ({I} NOT IN (0, NULL)); ({T} LIKE 'a%'); ({I} = {N}); ({I} < {F}); ({I} = ANY (coalesce({A})));
                (extract(day FROM now() - {D}) = {I}); (age(now(), {D} - 29) < interval '1 month'); (now() <= coalesce({D}, now()))""");

        private final List<String> literals;
        private final List<String> forms;

        Type(String literals, String forms) {
            this.literals = List.of(literals.split(";\\s"));
            this.forms = List.of(forms.split(";\\s"));
        }
    }

    /** @param isColumn whether a subquery may use it */
    record Value(String sql, Type type, boolean isColumn) {}

    private static final Pattern PLACE = Pattern.compile("\\{([A-Z])}");
    private static final List<String> COMPARISONS = List.of("=", "=", "<>", "<", "<=", ">", ">=");

    <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    boolean oneIn(int cases) {
        return random.nextInt(cases) == 0;
    }

    Type anyType() {
        return oneIn(3) ? Type.INTEGER : pick(List.of(Type.values()));
    }

    /** @param levels of subqueries that it may have */
    String of(Type type, List<Value> scope, int depth, int levels) {
        Function<Type, String> operand = other -> of(other, scope, depth - 1, levels);
        List<Value> fitting = scope.stream().filter(value -> value.type == type).toList();
        if (depth <= 0 || (type != Type.BOOLEAN && !fitting.isEmpty() && !oneIn(3))) {
            return fitting.isEmpty() || oneIn(12) ? pick(type.literals) : pick(fitting).sql;
        }
        if (levels > 0 && oneIn(type == Type.BOOLEAN ? 3 : 5)) {
            List<Value> outer = scope.stream().filter(Value::isColumn).toList();
            return type == Type.BOOLEAN
                    ? subqueryTest(operand, outer, levels - 1)
                    : queries.single(type, outer, levels - 1);
        }
        if (type == Type.BOOLEAN && oneIn(10)) {
            return "(%s %s date_trunc('hour', now()) - interval '%s')"
                    .formatted(
                            operand.apply(Type.DATE),
                            pick(COMPARISONS),
                            pick(List.of("0 days", "1 day", "1 month -29 days")));
        } else if (type == Type.BOOLEAN && !oneIn(3)) {
            Type compared = scope.isEmpty() ? anyType() : pick(scope).type;
            return "(" + operand.apply(compared)
                    + switch (random.nextInt(8)) {
                        case 0 -> pick(List.of(" IS NULL", " IS NOT NULL"));
                        case 1 ->
                            pick(List.of(" IS DISTINCT FROM ", " IS NOT DISTINCT FROM ")) + operand.apply(compared);
                        default -> " " + pick(COMPARISONS) + " " + operand.apply(compared);
                    }
                    + ")";
        }
        String form = oneIn(3)
                ? pick(List.of(
                        "coalesce({X}, {X})",
                        "nullif({X}, {X})",
                        "greatest({X}, {X})",
                        "CASE WHEN {B} THEN {X} ELSE {X} END",
                        "CASE {I} WHEN 1 THEN {X} END"))
                : pick(type.forms);
        return PLACE.matcher(form)
                .replaceAll(place -> Matcher.quoteReplacement(operand.apply(named(place.group(1), type))));
    }

    private static Type named(String initial, Type otherwise) {
        return List.of(Type.values()).stream()
                .filter(type -> type.name().startsWith(initial))
                .findAny()
                .orElse(otherwise);
    }

    private String subqueryTest(Function<Type, String> operand, List<Value> outer, int levels) {
        Type type = pick(List.of(Type.INTEGER, Type.INTEGER, Type.NUMERIC, Type.TEXT));
        String not = oneIn(2) ? "NOT " : "";
        return switch (random.nextInt(6)) {
            case 0, 1 -> "(%sEXISTS (%s))".formatted(not, queries.query(List.of(type), outer, levels));
            case 2, 3 ->
                "(%s %sIN (%s))".formatted(operand.apply(type), not, queries.query(List.of(type), outer, levels));
            case 4 ->
                "((%s, %s) %sIN (%s))"
                        .formatted(
                                operand.apply(type),
                                operand.apply(Type.INTEGER),
                                not,
                                queries.query(List.of(type, Type.INTEGER), outer, levels));
            default ->
                "(%s %s %s (%s))"
                        .formatted(
                                operand.apply(type),
                                pick(COMPARISONS),
                                pick(List.of("ANY", "ALL")),
                                queries.query(List.of(type), outer, levels));
        };
    }

    /** Returns a call whose argument has a column of the scope, so that it belongs to that query. */
    Value aggregate(List<Value> scope) {
        Value column = pick(scope);
        String argument =
                oneIn(3) ? "coalesce(%s, %s)".formatted(column.sql, of(column.type, scope, 2, 0)) : column.sql;
        String distinct = oneIn(3) ? "DISTINCT " : "";
        String filter = oneIn(4) ? " FILTER (WHERE " + of(Type.BOOLEAN, scope, 1, 0) + ")" : "";
        Function<String, String> call = name -> name + "(" + distinct + argument + ")" + filter;
        boolean exact = column.type == Type.INTEGER || column.type == Type.NUMERIC;
        int kind = random.nextInt(10);
        String within = " WITHIN GROUP (ORDER BY " + argument + queries.direction() + ")" + filter;
        String fraction = pick(List.of("(0)", "(0.25)", "(0.5)", "(1)"));
        if (kind == 7) {
            return new Value((oneIn(2) ? "mode()" : "percentile_disc" + fraction) + within, column.type, false);
        } else if (kind == 8 && exact) {
            return new Value("percentile_cont" + fraction + within, Type.FLOAT, false);
        } else if (kind == 9 && column.type == Type.INTEGER) {
            return new Value(
                    "array_agg(%s(%s)::int ORDER BY (%2$s)::int%s)%s"
                            .formatted(distinct, argument, queries.direction(), filter),
                    Type.ARRAY,
                    false);
        } else if (kind == 0 && column.type == Type.INTEGER) {
            String form = pick(List.of(
                    "jsonb_agg(jsonb_build_object('n', %1$s) ORDER BY %1$s)",
                    "json_agg(%1$s ORDER BY %1$s DESC)", "jsonb_object_agg(concat('k', %1$s), %1$s)"));
            return new Value("(" + form.formatted(argument) + filter + ")::text", Type.TEXT, false);
        } else if (kind == 1 && column.type == Type.INTEGER) {
            String form = pick(List.of(
                    "stddev((%1$s)::float8)",
                    "var_pop((%1$s)::float8)", "corr(%1$s, abs(%1$s - 1))", "covar_samp(%1$s, abs(%1$s - 1))"));
            return new Value(
                    "round((" + form.formatted(argument) + filter + ")::numeric + 1e-9, 4)", Type.NUMERIC, false);
        } else if (kind < 2) {
            return new Value(kind == 0 ? "count(*)" + filter : call.apply("count"), Type.INTEGER, false);
        } else if (kind < 4 && (exact || column.type == Type.FLOAT)) {
            return new Value(
                    column.type == Type.INTEGER ? "(" + call.apply("sum") + ")::bigint" : call.apply("sum"),
                    column.type,
                    false);
        } else if (kind == 4 && exact) {
            return new Value("round(" + call.apply("avg") + ", 4)", Type.NUMERIC, false);
        } else if (kind == 5 && exact) {
            String name = pick(List.of("stddev", "stddev_pop", "variance", "var_pop"));
            return new Value("round(%s(%s)%s, 4)".formatted(name, argument, filter), Type.NUMERIC, false);
        } else if (kind < 6 && column.type == Type.TEXT) {
            // Equal texts are the only ties.
            String first = distinct.isEmpty() ? pick(scope).sql + queries.direction() + ", " : "";
            return new Value(
                    "string_agg(%s%s, '-' ORDER BY %s%2$s%s)%s"
                            .formatted(distinct, argument, first, queries.direction(), filter),
                    Type.TEXT,
                    false);
        }
        return new Value(
                call.apply(pick(column.type == Type.BOOLEAN ? List.of("bool_and", "bool_or") : List.of("min", "max"))),
                column.type,
                false);
    }
}
