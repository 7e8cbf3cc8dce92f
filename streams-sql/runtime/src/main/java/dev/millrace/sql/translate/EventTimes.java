package dev.millrace.sql.translate;

import static java.util.Objects.requireNonNull;

import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.plan.Aggregate;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Join;
import dev.millrace.sql.plan.Node;
import dev.millrace.sql.plan.Over;
import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.plan.Rank;
import dev.millrace.sql.plan.Session;
import dev.millrace.sql.plan.Table;
import dev.millrace.sql.plan.Timed;
import dev.millrace.sql.plan.Window;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.plan.relation.JoinInput;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives what a grace period lets expire. A table's event time is the first expression that a window or an interval uses. A column that
 * follows from it has a lag: no change of a row is awaited once the close time is that long after the column's time.
 */
final class EventTimes {

    /** An event at the close time itself is not late. */
    static final long EVENT_LAG_MS = 1;

    /** The parts of an event time's expression. Each projection below it may multiply them. */
    private static final int TIME_SIZE_MAX = 1000;

    /** An expression on all columns that the plan reads of a topic. */
    private record Definition(String topic, Expression value) {}

    /** @param expires whether the rows of both sides do */
    record JoinTimes(JoinInput.Interval left, JoinInput.Interval right, boolean expires) {}

    private final @Nullable Long graceMs;
    private final Map<String, Table> tables = new HashMap<>();
    private final Set<String> lookedUp = new HashSet<>();
    private final Map<String, Expression> byTopic = new HashMap<>();
    private final Map<Join, Optional<JoinTimes>> joins = new HashMap<>();

    EventTimes(QueryPlan plan) {
        this.graceMs = plan.graceMs();
        plan.tables().forEach(table -> tables.put(table.topic(), table));
        Set<Node> nodes = plan.nodes();
        for (Node node : nodes) {
            if (node instanceof Join join && join.lookup()) {
                QueryPlan.tablesBelow(List.of(join.right())).forEach(table -> lookedUp.add(table.topic()));
            }
        }
        for (Node node : nodes) {
            if (node instanceof Window window) {
                choose(window.input(), window.time());
            } else if (node instanceof Session session) {
                choose(session.input(), session.time());
            } else if (node instanceof Join join && !join.lookup() && join.interval() != null) {
                choose(join.left(), join.interval().left());
                choose(join.right(), join.interval().right());
            }
        }
    }

    private void choose(Node node, int column) {
        if (graceMs != null) {
            define(node, column).forEach(time -> byTopic.putIfAbsent(time.topic, time.value));
        }
    }

    @Nullable
    Long graceMs() {
        return graceMs;
    }

    @Nullable
    Expression of(Table table) {
        return byTopic.get(table.topic());
    }

    /** Returns whether some event time has no zone. */
    boolean areLocal() {
        return byTopic.values().stream().anyMatch(time -> time.type().kind() != ValueType.TIMESTAMP);
    }

    /** Returns whether a table is read before the events, and has no part in their watermark. */
    boolean goesFirst(Table table) {
        return lookedUp.contains(table.topic())
                || (!byTopic.isEmpty() && of(table) == null && (table.changing() || lookedUp.isEmpty()));
    }

    /** Returns whether the grace period bounds a node's state. */
    boolean expires(Node node) {
        if (node instanceof Aggregate aggregate) {
            return deadline(aggregate.input(), aggregate.groups()) != null;
        } else if (node instanceof Rank rank) {
            return deadline(rank.input(), rank.groups()) != null;
        } else if (node instanceof Join join && !join.lookup()) {
            JoinTimes times = of(join);
            return times != null && times.expires;
        }
        return node instanceof Session && graceMs != null;
    }

    /** Returns the deadline of groups that include the bound of a window; null if they have none. */
    RelationStep.@Nullable Deadline deadline(Node input, List<Integer> groups) {
        for (int column : groups) {
            Long lagMs = lagMs(input, column);
            if (lagMs != null && ColumnOrigin.of(input, column).isWindowBound()) {
                return new RelationStep.Deadline(column, lagMs);
            }
        }
        return null;
    }

    /** Returns the join's interval, which equal windows are too; null without one. */
    @Nullable
    JoinTimes of(Join join) {
        Optional<JoinTimes> times = joins.get(join);
        if (times == null) {
            Stream<JoinTimes> ofKeys = join.keys().stream()
                    .filter(key -> ColumnOrigin.of(join.left(), key.left()).isWindowBound())
                    .map(key -> times(join, new Join.Interval(key.left(), key.right(), 0, 0)))
                    .filter(JoinTimes::expires);
            times = Stream.concat(ofKeys, Stream.ofNullable(join.interval()).map(interval -> times(join, interval)))
                    .findFirst();
            joins.put(join, times);
        }
        return times.orElse(null);
    }

    private JoinTimes times(Join join, Join.Interval interval) {
        Long left = lagMs(join.left(), interval.left());
        Long right = lagMs(join.right(), interval.right());
        long leftMs = Objects.requireNonNullElse(left, 0L);
        long rightMs = Objects.requireNonNullElse(right, 0L);
        return new JoinTimes(
                new JoinInput.Interval(
                        interval.left(),
                        interval.fromMs(),
                        interval.toMs(),
                        leftMs,
                        Math.max(leftMs, interval.toMs() + rightMs)),
                new JoinInput.Interval(
                        interval.right(),
                        -interval.toMs(),
                        -interval.fromMs(),
                        rightMs,
                        Math.max(rightMs, leftMs - interval.fromMs())),
                left != null && right != null);
    }

    /** Returns null if rows with any time in the column may still change. */
    @Nullable
    Long lagMs(Node node, int column) {
        if (byTopic.isEmpty()) {
            return null;
        }
        List<Definition> definitions = define(node, column);
        if (!definitions.isEmpty()) {
            return definitions.stream().allMatch(time -> time.value.equals(byTopic.get(time.topic)))
                    ? EVENT_LAG_MS
                    : null;
        }
        ColumnOrigin passed = new ColumnOrigin(node, column, "", false).inInput();
        if (passed == null) {
            return lagOfOwnColumnMs(node, column);
        }
        Long lagMs = lagMs(passed.node(), passed.column());
        if (lagMs == null || node instanceof Session || node instanceof Over || node instanceof Timed) {
            return null;
        } else if (node instanceof Join join) {
            return lagBehindJoinMs(join, passed, lagMs);
        } else if (node instanceof Aggregate aggregate) {
            return closesBy(passed, aggregate.groups()) ? lagMs : null;
        }
        return node instanceof Rank rank && !closesBy(passed, rank.groups()) ? null : lagMs;
    }

    private boolean closesBy(ColumnOrigin input, List<Integer> groups) {
        RelationStep.Deadline deadline = deadline(input.node(), groups);
        return deadline != null && ColumnOrigin.areTwins(input.node(), input.column(), deadline.column());
    }

    private @Nullable Long lagOfOwnColumnMs(Node node, int column) {
        boolean isEnd = column == node.columns().size() - 1;
        if (node instanceof Window window) {
            Long lagMs = lagMs(window.input(), window.time());
            return lagMs == null ? null : Long.valueOf(lagMs - 1 + (isEnd ? 0 : window.sizeMs()));
        } else if (node instanceof Node.Union) {
            List<Long> lagsMs = node.inputs().stream()
                    .flatMap(input -> Stream.ofNullable(lagMs(input, column)))
                    .toList();
            return lagsMs.size() < node.inputs().size() ? null : Collections.max(lagsMs);
        }
        return node instanceof Session && isEnd ? EVENT_LAG_MS : null;
    }

    private @Nullable Long lagBehindJoinMs(Join join, ColumnOrigin input, long lagMs) {
        boolean isLeft = input.sides().equals("L");
        if (join.lookup()) {
            return isLeft ? lagMs : null;
        }
        JoinTimes times = of(join);
        if (times == null
                || !times.expires
                || join.kind() == Join.Kind.FULL
                || join.kind() == (isLeft ? Join.Kind.RIGHT : Join.Kind.LEFT)) {
            return null;
        }
        JoinInput.Interval side = isLeft ? times.left : times.right;
        return ColumnOrigin.areTwins(input.node(), input.column(), side.column())
                ? lagMs + side.keptMs() - side.lateMs()
                : null;
    }

    private List<Definition> define(Node node, int column) {
        return define(
                node,
                new Expression.Reference(column, node.columns().get(column).type()));
    }

    /** Returns a value in terms of each table that its rows come from; none unless they are events that no node holds back. */
    private List<Definition> define(Node node, Expression value) {
        if (sizeOf(value) > TIME_SIZE_MAX) {
            return List.of();
        } else if (node instanceof Node.Scan scan) {
            Table table = requireNonNull(tables.get(scan.table().topic()));
            Expression own = value.replacing(read -> new Expression.Reference(
                    table.columns().indexOf(scan.columns().get(read.column())), read.type()));
            return table.changing() || lookedUp.contains(table.topic())
                    ? List.of()
                    : List.of(new Definition(table.topic(), own));
        } else if (node instanceof Node.Project project) {
            return define(
                    project.input(), value.replacing(read -> project.values().get(read.column())));
        } else if (node instanceof Node.Union) {
            List<List<Definition>> all =
                    node.inputs().stream().map(input -> define(input, value)).toList();
            return all.contains(List.of())
                    ? List.of()
                    : all.stream().flatMap(List::stream).toList();
        }
        boolean passes = node instanceof Node.Filter
                || node instanceof Node.Unnest
                || node instanceof Window
                || (node instanceof Join join && join.lookup());
        return passes
                        && value.columns()
                                .allMatch(read -> read.column()
                                        < node.inputs().get(0).columns().size())
                ? define(node.inputs().get(0), value)
                : List.of();
    }

    private static int sizeOf(Expression value) {
        return value instanceof Expression.Call call
                ? 1 + call.arguments().stream().mapToInt(EventTimes::sizeOf).sum()
                : 1;
    }
}
