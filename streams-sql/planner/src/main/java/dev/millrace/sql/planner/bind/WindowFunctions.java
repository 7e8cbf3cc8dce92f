package dev.millrace.sql.planner.bind;

import static dev.millrace.sql.planner.algebra.Expressions.bigint;
import static dev.millrace.sql.planner.algebra.Expressions.call;
import static dev.millrace.sql.planner.algebra.Expressions.concat;
import static dev.millrace.sql.planner.algebra.Expressions.map;
import static dev.millrace.sql.planner.algebra.Expressions.only;
import static dev.millrace.sql.planner.algebra.Expressions.requireOrder;
import static dev.millrace.sql.planner.algebra.Expressions.without;
import static dev.millrace.sql.planner.algebra.Expressions.zip;
import static java.util.Objects.requireNonNull;

import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Reference;
import dev.millrace.sql.plan.Frame;
import dev.millrace.sql.plan.Over;
import dev.millrace.sql.plan.Rank;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.plan.SqlType;
import dev.millrace.sql.planner.algebra.Expressions;
import dev.millrace.sql.planner.algebra.FramedCall;
import dev.millrace.sql.planner.algebra.Relation;
import dev.millrace.sql.planner.algebra.Relation.Order;
import dev.millrace.sql.planner.syntax.Term;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;

/** Binds the calls with OVER of one SELECT, and expresses them by the functions of the engine. */
final class WindowFunctions {

    /** The functions that exist only with OVER, with their least numbers of arguments. */
    static final Map<String, Integer> ARGUMENTS = Map.ofEntries(
            Map.entry("row_number", 0),
            Map.entry("rank", 0),
            Map.entry("dense_rank", 0),
            Map.entry("percent_rank", 0),
            Map.entry("cume_dist", 0),
            Map.entry("ntile", 1),
            Map.entry("lag", 1),
            Map.entry("lead", 1),
            Map.entry("first_value", 1),
            Map.entry("last_value", 1),
            Map.entry("nth_value", 2));

    private static final FramedCall ALL_ROWS = FramedCall.counting(Over.Kind.COUNT, Frame.ofRows(null, null));

    private record Sorting(List<Expression> groups, List<Order> order) {}

    private final Block block;
    private final Rankings rankings;
    private final Map<String, WindowClause> named;
    private final Map<Sorting, Map<FramedCall, Reference>> results = new LinkedHashMap<>();

    WindowFunctions(Block block, Rankings rankings, Map<String, WindowClause> named) {
        this.block = block;
        this.rankings = rankings;
        this.named = named;
    }

    void bind(List<Term> calls) {
        List<Term> totals = only(
                calls,
                over -> Aggregates.isAggregate(over.operand(0))
                        && windowOf(over).isWholePartition());
        Aggregates.over(block, totals, over -> windowOf(over).partition());
        List<Term> numbers =
                only(calls, over -> Rankings.KINDS.containsKey(over.operand(0).function()));
        for (Term over : concat(without(calls, concat(totals, numbers)), numbers)) {
            block.bound.put(over, Block.at(over.line(), () -> bind(over.operand(0), windowOf(over))));
        }
        results.forEach((sorting, own) -> {
            List<Reference> groups =
                    block.columns(sorting.groups.stream().distinct().toList());
            block.relation = new Relation.Framed(
                    block.relation,
                    groups,
                    map(sorting.order, Order::byKey),
                    zip(List.copyOf(own.values()), List.copyOf(own.keySet())));
        });
    }

    private WindowClause windowOf(Term over) {
        return WindowClause.of(over.operand(1), named);
    }

    private Expression bind(Term call, WindowClause window) {
        List<Expression> groups = map(window.partition(), term -> block.key(term, "PARTITION BY"));
        BoundFrame frame = BoundFrame.of(
                block,
                map(window.order(), item -> Rankings.orderOf(item, block.value(Rankings.valueOf(item)))),
                window.frame());

        var sorting = new Sorting(
                groups,
                window.order().isEmpty()
                                && ignoresTies(call, window, frame.rows().frame())
                        ? block.order
                        : frame.order());
        if (Aggregates.isAggregate(call)) {
            return aggregate(call, sorting, frame.rows());
        }
        requireArguments(call);
        return switch (call.function()) {
            case "lag", "lead" -> neighbour(call, sorting);
            case "first_value" -> pick(call, sorting, frame.rows(), Over.Kind.NTH_VALUE, 1);
            case "last_value" -> pick(call, sorting, frame.rows(), Over.Kind.LAST_VALUE, 0);
            case "nth_value" -> pick(call, sorting, frame.rows(), Over.Kind.NTH_VALUE, positive(call, 1));
            case "ntile" -> bucket(sorting, bigint(positive(call, 0)));
            case "percent_rank" ->
                share(
                        lessOne(number(sorting, Rank.Kind.RANK)),
                        call("greatest", lessOne(count(sorting, ALL_ROWS)), bigint(1)));
            case "cume_dist" ->
                share(count(sorting, FramedCall.counting(Over.Kind.COUNT, Frame.DEFAULT)), count(sorting, ALL_ROWS));
            default -> {
                // Beside other functions, it must see ties in the same order as they do.
                Rank.Kind kind = requireNonNull(Rankings.KINDS.get(call.function()));
                yield results.containsKey(sorting)
                        ? number(sorting, kind)
                        : rankings.number(kind, groups, sorting.order, call.line());
            }
        };
    }

    /** Without ORDER BY, all rows are ties. A call that ignores those can take the order of its input. */
    private static boolean ignoresTies(Term call, WindowClause window, Frame frame) {
        return switch (call.function()) {
            case "row_number", "lag", "lead", "ntile" -> true;
            case "rank", "dense_rank", "percent_rank", "cume_dist" -> false;
            default ->
                frame.equals(Frame.ofRows(frame.start(), frame.end()))
                        || (call.is("first_value") && window.isWholePartition());
        };
    }

    private static void requireArguments(Term call) {
        Integer least = ARGUMENTS.get(call.function());
        if (least == null) {
            Unsupported.refuse(call.function());
            throw Names.unknown(
                    "function with OVER",
                    call.function(),
                    concat(new TreeSet<>(ARGUMENTS.keySet()), AggregateCalls.NAMES));
        }
        int most = call.is("lag") || call.is("lead") ? 3 : least;
        int given = call.operands().size();
        if (given < least || given > most) {
            throw new SqlException(call.function() + "() has " + given + " arguments: give it " + least
                    + (most > least ? " to " + most : ""));
        }
    }

    private long positive(Term call, int argument) {
        long number = BoundFrame.constant(block, call.operand(argument), "the number in " + call.function() + "()");
        if (number < 1) {
            throw new SqlException(call.function() + "() has the number " + number + ": use 1 or more");
        }
        return number;
    }

    private Expression aggregate(Term term, Sorting sorting, FramedCall frame) {
        Term call = term.is("FILTER") ? term.operand(0) : term;
        if (call.operands().stream().anyMatch(operand -> operand.is("DISTINCT") || operand.is("SORTED"))) {
            throw new SqlException(call.function()
                    + "() with DISTINCT or its own ORDER BY is not supported over a frame: use only PARTITION BY");
        }
        return AggregateCalls.bind(block, term, List.of(), measure -> {
            Expression argument = measure.filter() == null ? measure.argument() : measure.filteredArgument();
            return add(
                    sorting,
                    call.function(),
                    measure.type(),
                    frame.with(Over.Kind.valueOf(measure.kind().name()), argument, 0));
        });
    }

    private Expression neighbour(Term call, Sorting sorting) {
        long distance = call.operands().size() > 1
                ? BoundFrame.constant(block, call.operand(1), "the offset of " + call.function() + "()")
                : 1;
        long offset = call.is("lag") ? -distance : distance;
        FramedCall row = FramedCall.counting(Over.Kind.COUNT, Frame.ofRows(offset, offset));
        Expression value = pick(call, sorting, row, Over.Kind.NTH_VALUE, 1);
        return call.operands().size() < 3
                ? value
                : call("case", call(">", count(sorting, row), bigint(0)), value, block.value(call.operand(2)));
    }

    private Expression pick(Term call, Sorting sorting, FramedCall frame, Over.Kind kind, long nth) {
        Expression value = block.value(call.operand(0));
        return add(sorting, call.function(), value.type(), frame.with(kind, value, nth));
    }

    /** The first buckets take the remainder, one row each. */
    private Expression bucket(Sorting sorting, Expression buckets) {
        Expression before = lessOne(number(sorting, Rank.Kind.ROW_NUMBER));
        Expression size = call("/", count(sorting, ALL_ROWS), buckets);
        Expression remainder = call("%", count(sorting, ALL_ROWS), buckets);
        Expression amongLarge = call("/", before, call("+", size, bigint(1)));
        Expression index = call(
                "case", call("<", amongLarge, remainder), amongLarge, call("/", call("-", before, remainder), size));
        return Casts.of(call("+", index, bigint(1)), "int");
    }

    private static Expression share(Expression part, Expression whole) {
        return call("/", Casts.of(part, "float8"), Casts.of(whole, "float8"));
    }

    private static Expression lessOne(Expression number) {
        return call("-", number, bigint(1));
    }

    private Reference number(Sorting sorting, Rank.Kind kind) {
        return add(sorting, kind.name().toLowerCase(Locale.ROOT), Expressions.BIGINT, FramedCall.of(kind));
    }

    private Reference count(Sorting sorting, FramedCall rows) {
        return add(sorting, "count", Expressions.BIGINT, rows);
    }

    private Reference add(Sorting sorting, String name, SqlType type, FramedCall call) {
        sorting.order.forEach(by -> requireOrder(by.value(), "ORDER BY"));
        return results.computeIfAbsent(sorting, first -> new LinkedHashMap<>())
                .computeIfAbsent(call, first -> block.queries.variables.create(name, type));
    }
}
