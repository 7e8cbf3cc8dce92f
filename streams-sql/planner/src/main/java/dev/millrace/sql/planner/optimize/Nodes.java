package dev.millrace.sql.planner.optimize;

import static dev.millrace.sql.planner.algebra.Expressions.and;
import static dev.millrace.sql.planner.algebra.Expressions.call;
import static dev.millrace.sql.planner.algebra.Expressions.concat;
import static dev.millrace.sql.planner.algebra.Expressions.map;
import static dev.millrace.sql.planner.algebra.Expressions.only;
import static dev.millrace.sql.planner.algebra.Expressions.references;
import static dev.millrace.sql.planner.algebra.Expressions.within;
import static dev.millrace.sql.planner.algebra.Expressions.without;

import dev.millrace.sql.expression.Evaluators;
import dev.millrace.sql.plan.Aggregate;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Reference;
import dev.millrace.sql.plan.Join;
import dev.millrace.sql.plan.Node;
import dev.millrace.sql.plan.Over;
import dev.millrace.sql.plan.Rank;
import dev.millrace.sql.plan.Session;
import dev.millrace.sql.plan.Window;
import dev.millrace.sql.planner.algebra.Equality;
import dev.millrace.sql.planner.algebra.FramedCall;
import dev.millrace.sql.planner.algebra.Measure;
import dev.millrace.sql.planner.algebra.Relation;
import dev.millrace.sql.planner.algebra.Relation.Extended;
import dev.millrace.sql.planner.algebra.Relation.Filtered;
import dev.millrace.sql.planner.algebra.Relation.Framed;
import dev.millrace.sql.planner.algebra.Relation.Grouped;
import dev.millrace.sql.planner.algebra.Relation.Joined;
import dev.millrace.sql.planner.algebra.Relation.Ranked;
import dev.millrace.sql.planner.algebra.Relation.Source;
import dev.millrace.sql.planner.algebra.Relation.United;
import dev.millrace.sql.planner.algebra.Relation.Unnested;
import dev.millrace.sql.planner.algebra.Relation.Windowed;
import dev.millrace.sql.planner.algebra.Variables;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Turns a relation into the nodes of a plan. Each node computes only the columns that are needed above it. */
public record Nodes(Variables variables) {
    /** Storing and running a plan recurses over its nodes and expressions. */
    private static final int DEPTH_MAX = 200;

    public Node of(Relation relation, List<Expression> values, List<String> names) {
        Relation rewritten = FilterPushdown.push(relation, List.of());
        Node root = atLeast(new AsOfJoins(variables).apply(rewritten), values).project(values, names);
        List<Node> level = List.of(root);
        for (int depth = 0; !level.isEmpty(); depth++) {
            if (depth == DEPTH_MAX) {
                throw Variables.tooLarge();
            }
            level = level.stream()
                    .flatMap(node -> node.inputs().stream())
                    .distinct()
                    .toList();
        }
        return root;
    }

    /** Returns a node with these values in any order and no others, for an operator that stores its input. */
    private PlacedValues exactly(Relation relation, List<? extends Expression> wanted) {
        PlacedValues input = atLeast(relation, wanted);
        Set<Expression> values = new LinkedHashSet<>(only(input.values(), wanted::contains));
        values.addAll(wanted);
        return select(input, List.copyOf(values));
    }

    private PlacedValues select(PlacedValues input, List<? extends Expression> values) {
        return new PlacedValues(input.project(values, map(values, variables::nameOf)), values);
    }

    /** Returns a node with those variables of some expressions that the relation has. */
    private PlacedValues atLeast(Relation relation, List<? extends Expression> wanted) {
        List<Reference> needed = only(relation.outputs(), references(wanted)::contains);
        List<Expression> below = concat(needed, relation.expressions());
        if (relation instanceof Source source) {
            if (source.node() instanceof Node.Scan scan) {
                List<Column> read = map(
                        needed, column -> scan.columns().get(source.outputs().indexOf(column)));
                return new PlacedValues(new Node.Scan(scan.table().withColumns(read)), needed);
            }
            return new PlacedValues(source.node(), source.outputs());
        } else if (relation instanceof Filtered filtered) {
            return filtered.input() instanceof Ranked ranked
                    ? rank(ranked, filtered.expressions(), needed)
                    : atLeast(filtered.input(), below).filter(filtered.expressions());
        } else if (relation instanceof Extended extended) {
            List<Expression> values = map(needed, column -> extended.values().getOrDefault(column, column));
            return new PlacedValues(
                    atLeast(extended.input(), values).project(values, map(needed, variables::nameOf)), needed);
        } else if (relation instanceof Unnested unnested) {
            PlacedValues input = TimedValues.addTo(atLeast(unnested.input(), below), unnested.expressions());
            Node node = new Node.Unnest(
                    input.node(), input.resolve(unnested.expressions().get(0)), unnested.outer());
            return new PlacedValues(node, concat(input.values(), unnested.added()));
        } else if (relation instanceof Windowed windowed) {
            return window(windowed, exactly(windowed.input(), without(below, windowed.added())));
        } else if (relation instanceof Grouped grouped) {
            return aggregate(grouped, needed);
        } else if (relation instanceof Ranked ranked) {
            return rank(ranked, List.of(), needed);
        } else if (relation instanceof Framed framed) {
            return over(framed, needed);
        }
        return relation instanceof Joined join ? join(join, needed) : union((United) relation, needed);
    }

    private static PlacedValues window(Windowed windowed, PlacedValues input) {
        int time = input.positionOf(windowed.time());
        List<Reference> groups = windowed.groups();
        Node node = groups == null
                ? new Window(input.node(), time, windowed.sizeMs(), windowed.slideMs(), windowed.offsetMs())
                : new Session(input.node(), time, map(groups, input::positionOf), windowed.sizeMs());
        return new PlacedValues(node, concat(input.values(), windowed.added()));
    }

    private PlacedValues aggregate(Grouped grouped, List<Reference> needed) {
        Map<Reference, Measure> measures = new LinkedHashMap<>(grouped.measures());
        measures.keySet().retainAll(needed);
        PlacedValues input = exactly(grouped.input(), concat(grouped.groups(), Measure.inputsOf(measures.values())));
        List<Aggregate.Call> calls = new ArrayList<>();
        measures.forEach((result, measure) -> calls.add(new Aggregate.Call(
                measure.kind(),
                input.positionOrNull(measure.argument()),
                measure.distinct(),
                input.positionOrNull(measure.filter()),
                new Column(variables.nameOf(result), result.type()),
                measure.orderedSet())));
        Node node = new Aggregate(input.node(), map(grouped.groups(), input::positionOf), calls);
        return new PlacedValues(node, concat(grouped.groups(), measures.keySet()));
    }

    private PlacedValues rank(Ranked ranked, List<Expression> conditions, List<Reference> needed) {
        if (!references(concat(needed, conditions)).contains(ranked.number())) {
            return atLeast(ranked.input(), concat(needed, conditions)).filter(conditions);
        }
        RankRange range = RankRange.of(ranked, conditions);
        if (range == null) {
            var all = new Framed(
                    ranked.input(),
                    ranked.groups(),
                    ranked.order(),
                    Map.of(ranked.number(), FramedCall.of(ranked.kind())));
            return atLeast(all.filter(conditions), needed);
        }
        Set<Reference> kept = references(concat(needed, range.others()));
        boolean numbered = kept.remove(ranked.number());
        PlacedValues input = sortable(ranked, kept);
        List<? extends Expression> values = input.values();
        String name = numbered ? variables.nameOf(ranked.number()) : null;
        Node node = new Rank(
                input.node(),
                map(ranked.groups(), input::positionOf),
                orderIn(input, ranked.order()),
                ranked.kind(),
                range.first(),
                range.last(),
                name);
        return new PlacedValues(node, numbered ? concat(values, ranked.added()) : values).filter(range.others());
    }

    private PlacedValues over(Framed all, List<Reference> needed) {
        Map<Reference, FramedCall> used = new LinkedHashMap<>(all.calls());
        used.keySet().retainAll(needed);
        if (used.isEmpty()) {
            return atLeast(all.input(), needed);
        }
        Framed framed = variables.isShared(all) ? all : new Framed(all.input(), all.groups(), all.order(), used);
        PlacedValues input = sortable(framed, without(needed, framed.added()));
        List<Over.Call> calls = new ArrayList<>();
        framed.calls()
                .forEach((result, call) -> calls.add(new Over.Call(
                        call.kind(),
                        input.positionOrNull(call.argument()),
                        call.nth(),
                        call.frame(),
                        input.positionOrNull(call.startValue()),
                        input.positionOrNull(call.endValue()),
                        new Column(variables.nameOf(result), result.type()))));
        Node node =
                new Over(input.node(), map(framed.groups(), input::positionOf), orderIn(input, framed.order()), calls);
        return new PlacedValues(node, concat(input.values(), framed.added()));
    }

    /** Returns the input of an operator that sorts. The engine breaks ties by the whole row, so each use must have the same columns in the same order. */
    private PlacedValues sortable(Relation.Unary sorting, Collection<Reference> needed) {
        Collection<Reference> kept =
                variables.isShared(sorting) ? sorting.input().outputs() : needed;
        List<Expression> values = Stream.<Expression>concat(
                        kept.stream().sorted(Comparator.comparingInt(Reference::column)),
                        sorting.expressions().stream())
                .distinct()
                .toList();
        return select(atLeast(sorting.input(), values), values);
    }

    private static List<Rank.Order> orderIn(PlacedValues input, List<Relation.Order> order) {
        return map(order, by -> new Rank.Order(input.positionOf(by.value()), by.descending(), by.nullsFirst()));
    }

    private PlacedValues join(Joined join, List<Reference> needed) {
        List<Reference> ofLeft = join.left().outputs();
        List<Reference> ofRight = join.right().outputs();
        List<Equality> all = Equality.among(join.expressions(), ofLeft, ofRight);
        // A key is computed for every row, so a key that can fail is used only to avoid a cross join.
        List<Equality> safe = only(all, key -> !Evaluators.mayFail(key.condition()));
        List<Equality> chosen = safe.isEmpty() ? all : safe;
        List<Expression> rest = without(join.expressions(), map(chosen, Equality::condition));
        List<Expression> late =
                only(rest, part -> join.isPlainInner() && TimedValues.needsPairs(part, ofLeft, ofRight));
        if (!late.isEmpty()) {
            return atLeast(
                    join.on(join.left(), join.right(), without(join.expressions(), late))
                            .filter(late),
                    needed);
        }
        List<Equality> keys = map(
                chosen,
                key -> new Equality(
                        key.condition(), guarded(key.left(), rest, ofLeft), guarded(key.right(), rest, ofRight)));
        Set<Reference> kept = references(concat(needed, rest));
        List<Expression> timed = TimedValues.in(rest, List.of(ofLeft, ofRight));
        List<Expression> timedOfLeft = only(timed, part -> within(part, ofLeft));
        PlacedValues left = TimedValues.addTo(
                exactly(join.left(), concat(only(kept, ofLeft::contains), map(keys, Equality::left))), timedOfLeft);
        PlacedValues right = TimedValues.addTo(
                exactly(join.right(), concat(only(kept, ofRight::contains), map(keys, Equality::right))),
                without(timed, timedOfLeft));
        List<Expression> both = concat(left.values(), right.values());
        Node node = new Join(
                left.node(),
                right.node(),
                join.kind(),
                map(
                        keys,
                        key -> new Join.Key(
                                left.positionOf(key.left()), right.positionOf(key.right()), key.nullsMatch())),
                rest.isEmpty() ? null : PlacedValues.resolve(and(rest), both),
                join.lookup() ? null : TimeBound.intervalOf(rest, left.values(), right.values()),
                join.lookup());
        // An outer join may set a value of the time to null, so no later node may take it from here.
        return new PlacedValues(node, both.subList(0, node.columns().size())).withoutTime();
    }

    /** Computes a key that can fail only for the rows that pass the conditions on their own side. */
    private static Expression guarded(Expression key, List<Expression> conditions, List<Reference> side) {
        List<Expression> guards = only(conditions, condition -> within(condition, side));
        return guards.isEmpty() || !Evaluators.mayFail(key) ? key : call("case", and(guards), key);
    }

    private PlacedValues union(United union, List<Reference> needed) {
        List<Node> inputs = new ArrayList<>();
        for (Relation input : union.inputs()) {
            List<Reference> columns = union.columns().get(inputs.size());
            List<Reference> values =
                    map(needed, column -> columns.get(union.outputs().indexOf(column)));
            inputs.add(atLeast(input, values).project(values, map(needed, variables::nameOf)));
        }
        List<Node> flat = inputs.stream()
                .flatMap(input -> input instanceof Node.Union ? input.inputs().stream() : Stream.of(input))
                .toList();
        return new PlacedValues(flat.size() == 1 ? flat.get(0) : new Node.Union(flat), needed);
    }
}
