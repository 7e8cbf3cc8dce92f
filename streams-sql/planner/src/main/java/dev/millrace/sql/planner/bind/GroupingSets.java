package dev.millrace.sql.planner.bind;

import static dev.millrace.sql.planner.algebra.Expressions.bigint;
import static dev.millrace.sql.planner.algebra.Expressions.call;
import static dev.millrace.sql.planner.algebra.Expressions.concat;
import static dev.millrace.sql.planner.algebra.Expressions.map;
import static dev.millrace.sql.planner.algebra.Expressions.only;
import static dev.millrace.sql.planner.algebra.Expressions.zip;
import static java.util.Objects.requireNonNull;

import dev.millrace.sql.expression.Functions;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Literal;
import dev.millrace.sql.plan.Expression.Reference;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.planner.algebra.Expressions;
import dev.millrace.sql.planner.algebra.Measure;
import dev.millrace.sql.planner.algebra.Relation;
import dev.millrace.sql.planner.algebra.Variables;
import dev.millrace.sql.planner.syntax.Term;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The clause GROUP BY. With several sets, each row is repeated for each set, with nulls for the values that the set lacks, and is then grouped
 * once. So the input is computed and stored only once.
 */
final class GroupingSets {

    /** As in PostgreSQL. */
    private static final int SETS_MAX = 4096;

    private static final int GROUPING_ARGUMENTS_MAX = 31;

    private final Block block;
    private final List<Term> terms;
    private final List<Expression> values;
    private final List<Set<Expression>> sets;

    /** The number of a group's set; null if there is just one. */
    private final @Nullable Reference number;

    GroupingSets(Block block, List<List<Term>> written) {
        this.block = block;
        Set<Term> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        this.terms = written.size() == 1
                ? written.get(0)
                : written.stream().flatMap(List::stream).filter(seen::add).toList();
        this.values = map(terms, term -> block.comparable(term, "GROUP BY"));
        this.sets = map(written, set -> Set.copyOf(map(set, term -> values.get(terms.indexOf(term)))));
        this.number = sets.size() == 1 ? null : block.queries.variables.create("grouping set", Expressions.BIGINT);
    }

    /** Spells out the sets of some items of GROUP BY. */
    static List<List<Term>> expand(List<Term> items) {
        return product(map(items, GroupingSets::setsOf));
    }

    /** Returns the columns of a block. If a subquery has one value twice, a set may lack only one of them, so each gets a variable. */
    static List<Field> withOwnVariables(Block block) {
        Set<List<Object>> seen = new HashSet<>();
        return map(block.scope.fields(), field -> {
            if (seen.add(List.of(field.table(), field.value()))) {
                return field;
            }
            Reference own =
                    block.queries.variables.create(field.name(), field.value().type());
            block.relation = block.relation.extend(Map.of(own, field.value()));
            return field.with(own);
        });
    }

    private static List<List<Term>> setsOf(Term item) {
        List<Term> parts = item.operands();
        return switch (item.function()) {
            case "LIST" -> List.of(List.of());
            case "rollup" ->
                IntStream.rangeClosed(0, parts.size())
                        .mapToObj(length -> parts.stream()
                                .limit(length)
                                .flatMap(part -> part.members().stream())
                                .toList())
                        .toList();
            case "cube" -> product(map(parts, part -> List.of(part.members(), List.of())));
            case "GROUPING SETS" ->
                parts.stream().flatMap(part -> setsOf(part).stream()).toList();
            default -> List.of(item.members());
        };
    }

    private static List<List<Term>> product(List<List<List<Term>>> factors) {
        List<List<Term>> sets = List.of(List.of());
        for (List<List<Term>> factor : factors) {
            if ((long) sets.size() * factor.size() > SETS_MAX) {
                throw new SqlException(
                        "GROUP BY has more than " + SETS_MAX + " sets: list the wanted ones in GROUPING SETS");
            }
            sets = sets.stream()
                    .flatMap(set -> factor.stream().map(more -> Expressions.<Term>concat(set, more)))
                    .toList();
        }
        return sets;
    }

    /** Returns the values that all sets have. */
    List<Expression> common() {
        return only(values, value -> numbersOf(set -> !set.contains(value)).isEmpty());
    }

    /** Binds {@code grouping(...)}, which has a bit for each argument that a group's set lacks. */
    Expression grouping(Term call) {
        List<Expression> arguments = map(call.operands(), block::value);
        if (arguments.isEmpty() || arguments.size() > GROUPING_ARGUMENTS_MAX || !values.containsAll(arguments)) {
            throw new SqlException("grouping() takes 1 to " + GROUPING_ARGUMENTS_MAX
                    + " values of GROUP BY: write them as they stand there");
        }
        List<Expression> masks = map(
                sets,
                set -> Functions.number(String.valueOf(arguments.stream()
                        .mapToInt(argument -> set.contains(argument) ? 0 : 1)
                        .reduce(0, (mask, bit) -> 2 * mask + bit))));
        return number == null ? masks.get(0) : call("item", Functions.call("array", masks), Casts.of(number, "int"));
    }

    /** @param determined further values for all sets */
    void group(List<Expression> determined, Map<Reference, Measure> measures) {
        List<Expression> keys = concat(values, determined);
        List<Reference> columns = number == null ? block.group(keys, measures) : groupBySets(keys, number, measures);
        IntStream.range(0, terms.size()).forEach(at -> block.bound.put(terms.get(at), columns.get(at)));
    }

    private List<Reference> groupBySets(List<Expression> keys, Reference setOfGroup, Map<Reference, Measure> measures) {
        Variables variables = block.queries.variables;
        List<Expression> distinct = keys.stream().distinct().toList();
        List<Expression> arguments = map(measures.values(), Measure::filteredArgument);
        List<Reference> groups = concat(map(distinct, variables::like), List.of(setOfGroup));
        List<Reference> measured = map(arguments, variables::like);

        List<Rows> parts = new ArrayList<>();
        parts.add(repeat(
                block.relation,
                numbersOf(set -> true),
                set -> concat(map(distinct, key -> inSet(key, set)), concat(List.of(set), arguments))));
        // A set without values has its group also without any input. No aggregate counts this row of nulls.
        if (sets.contains(Set.of())) {
            parts.add(repeat(
                    Relation.Source.ONE_ROW,
                    numbersOf(Set::isEmpty),
                    set -> concat(nulls(distinct), concat(List.of(set), nulls(arguments)))));
        }
        Map<Reference, Measure> united = new LinkedHashMap<>();
        measures.forEach((result, measure) -> united.put(
                result,
                new Measure(
                        measure.kind(), measured.get(united.size()), measure.distinct(), null, measure.orderedSet())));
        var input =
                new Relation.United(map(parts, Rows::relation), map(parts, Rows::columns), concat(groups, measured));
        Map<Expression, Reference> columns = zip(distinct, groups);
        block.replaceByGroups(Relation.Grouped.byEquality(input, groups, united, variables), columns);
        return map(keys, key -> requireNonNull(columns.get(key)));
    }

    private Rows repeat(Relation rows, List<Expression> numbers, Function<Reference, List<Expression>> valuesInSet) {
        Variables variables = block.queries.variables;
        List<Reference> added =
                map(List.of("grouping set", "ordinality"), name -> variables.create(name, Expressions.BIGINT));
        List<Expression> own = valuesInSet.apply(added.get(0));
        var repeated = new Relation.Unnested(rows, List.of(Functions.call("array", numbers)), false, added);
        return Rows.of(repeated, map(own, variables::nameOf), own).computed(variables);
    }

    private Expression inSet(Expression key, Reference set) {
        List<Expression> having = numbersOf(own -> own.contains(key) || !values.contains(key));
        return having.size() == sets.size()
                ? key
                : Functions.cast(call("case", Functions.call("in", concat(List.of(set), having)), key), key.type());
    }

    private List<Expression> numbersOf(Predicate<Set<Expression>> wanted) {
        return IntStream.range(0, sets.size())
                .filter(at -> wanted.test(sets.get(at)))
                .mapToObj(at -> bigint(at + 1L))
                .toList();
    }

    private static List<Expression> nulls(List<Expression> values) {
        return map(values, value -> new Literal(null, value.type()));
    }
}
