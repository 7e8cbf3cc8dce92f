package dev.millrace.sql.translate;

import dev.millrace.sql.plan.Aggregate;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Join;
import dev.millrace.sql.plan.Node;
import dev.millrace.sql.plan.Rank;
import dev.millrace.sql.plan.Recursion;
import dev.millrace.sql.plan.Window;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Derives the sets of columns in which no two rows of a node are equal, with null as a value. The empty set means a single row. */
final class UniqueKeys {

    private static final int KEYS_MAX = 8;

    private final boolean shortensGroups;

    private final Map<Node, List<List<Integer>>> known = new HashMap<>();

    UniqueKeys(boolean shortensGroups) {
        this.shortensGroups = shortensGroups;
    }

    /** Returns the keys, the best first. */
    static List<List<Integer>> of(Node node) {
        return new UniqueKeys(false).keysOf(node);
    }

    /** Returns keys without the grouped columns that a table's key determines. They are the second choice, since targets have the longer ones. */
    static List<List<Integer>> withShortGroups(Node node) {
        return new UniqueKeys(true).keysOf(node);
    }

    List<List<Integer>> keysOf(Node node) {
        List<List<Integer>> keys = known.get(node);
        if (keys == null) {
            keys = derive(node)
                    .map(key -> key.stream().distinct().sorted().toList())
                    .distinct()
                    .limit(KEYS_MAX)
                    .toList();
            known.put(node, keys);
        }
        return keys;
    }

    private Stream<List<Integer>> derive(Node node) {
        if (node instanceof Node.Scan scan) {
            List<String> names = scan.columns().stream().map(Column::name).toList();
            List<String> key = scan.table().key();
            return key.isEmpty() || !names.containsAll(key)
                    ? Stream.of()
                    : Stream.of(key.stream().map(names::indexOf).toList());
        } else if (node instanceof Node.Values values) {
            return values.rows().size() > 1 ? Stream.of() : Stream.of(List.of());
        } else if (node instanceof Aggregate aggregate) {
            return Stream.of(IntStream.range(0, aggregate.groups().size())
                    .filter(at -> !shortensGroups || !isDetermined(aggregate, at))
                    .mapToObj(at -> CollatedColumns.shownOf(aggregate, at))
                    .toList());
        } else if (node instanceof Join join) {
            return ofJoin(join);
        } else if (node instanceof Recursion recursion) {
            return derive(recursion.levels());
        } else if (node instanceof Recursion.Levels levels) {
            return levels.distinct()
                    ? Stream.of(IntStream.range(0, levels.columns().size() - 1)
                            .boxed()
                            .toList())
                    : Stream.of();
        }
        return node instanceof Node.Unary unary ? ofUnary(unary, keysOf(unary.input()).stream()) : Stream.of();
    }

    private static boolean isDetermined(Aggregate aggregate, int group) {
        ColumnOrigin origin = ColumnOrigin.of(aggregate, group);
        List<Integer> others = IntStream.range(0, aggregate.groups().size())
                .mapToObj(at -> ColumnOrigin.of(aggregate, at))
                .filter(other -> other.sides().equals(origin.sides())
                        && other.node().equals(origin.node())
                        && other.column() != origin.column())
                .map(ColumnOrigin::column)
                .toList();
        return origin.node() instanceof Node.Scan
                && of(origin.node()).stream().anyMatch(others::containsAll)
                && isFromPresentRow(new ColumnOrigin(aggregate, group, "", false));
    }

    /** An outer join makes up rows of nulls, and a lookup keeps earlier rows. */
    private static boolean isFromPresentRow(ColumnOrigin column) {
        if (column.node() instanceof Join join) {
            boolean isLeft = column.column() < join.left().columns().size();
            if (join.kind() == Join.Kind.FULL
                    || (isLeft ? join.kind() == Join.Kind.RIGHT : join.kind() == Join.Kind.LEFT || join.lookup())) {
                return false;
            }
        }
        ColumnOrigin input = column.inInput();
        return input == null || isFromPresentRow(input);
    }

    private static Stream<List<Integer>> ofUnary(Node.Unary node, Stream<List<Integer>> keys) {
        int added = node.input().columns().size();
        if (node instanceof Node.Project project) {
            return keys.flatMap(key -> Stream.of(
                            key.stream()
                                    .map(column -> positionIn(project, column))
                                    .toList(),
                            key.stream()
                                    .map(column -> CollatedColumns.keyIn(project, column, positionIn(project, column)))
                                    .toList()))
                    .filter(key -> !key.contains(-1));
        } else if (node instanceof Node.Unnest) {
            return keys.map(key -> both(key, List.of(added + 1)));
        } else if (node instanceof Window window && window.slideMs() < window.sizeMs()) {
            return keys.map(key -> both(key, List.of(added)));
        } else if (node instanceof Rank rank && rank.kind() == Rank.Kind.ROW_NUMBER) {
            List<Integer> groups = rank.groups().stream()
                    .map(group -> CollatedColumns.textOf(rank.input(), group))
                    .toList();
            if (rank.first() == rank.last() && !rank.groups().isEmpty()) {
                return Stream.concat(Stream.of(groups), keys);
            } else if (rank.column() != null) {
                return Stream.concat(keys, Stream.of(both(groups, List.of(added))));
            }
        }
        return keys;
    }

    /** Returns the position of a column, or else of its twin; -1 without either. */
    private static int positionIn(Node.Project project, int column) {
        int twin = -1;
        for (int at = 0; at < project.values().size(); at++) {
            if (project.values().get(at) instanceof Expression.Reference read) {
                if (read.column() == column) {
                    return at;
                } else if (ColumnOrigin.areTwins(project.input(), read.column(), column)) {
                    twin = at;
                }
            }
        }
        return twin;
    }

    private Stream<List<Integer>> ofJoin(Join join) {
        List<List<Integer>> left = keysOf(join.left());
        if (join.kind() == Join.Kind.SEMI || join.kind() == Join.Kind.ANTI) {
            return left.stream();
        } else if (join.kind() == Join.Kind.FULL) {
            return Stream.of(); // A row of nulls on each side would have the same key.
        }
        int width = join.left().columns().size();
        List<List<Integer>> right = keysOf(join.right()).stream()
                .map(key -> key.stream().map(column -> width + column).toList())
                .toList();
        List<Integer> matched = join.keys().stream()
                .flatMap(key -> Stream.of(key.left(), width + key.right()))
                .toList();
        List<List<Integer>> keys = new ArrayList<>();
        if (join.kind() != Join.Kind.RIGHT && right.stream().anyMatch(matched::containsAll)) {
            keys.addAll(left);
        }
        if (join.kind() != Join.Kind.LEFT && !join.lookup() && left.stream().anyMatch(matched::containsAll)) {
            keys.addAll(right);
        }
        left.forEach(one -> right.forEach(other -> keys.add(both(one, other))));
        return keys.stream();
    }

    private static List<Integer> both(List<Integer> one, List<Integer> other) {
        return Stream.concat(one.stream(), other.stream()).toList();
    }
}
