package dev.millrace.sql.translate;

import dev.millrace.sql.optimize.JobOptimizer;
import dev.millrace.sql.optimize.UnusedColumns;
import dev.millrace.sql.plan.Aggregate;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Join;
import dev.millrace.sql.plan.Node;
import dev.millrace.sql.plan.Query;
import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.plan.Session;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.plan.Table;
import dev.millrace.sql.plan.Window;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Completes planned queries to the plan of a job. */
public final class QueryPlans {

    private static final String OR_NO_GRACE = ", or remove grace";

    private QueryPlans() {}

    /**
     * Derives each result's key, and whether it changes.
     *
     * @throws SqlException if the job could not keep the promise of its grace period, or of a lookup
     */
    public static QueryPlan of(
            List<Query> queries, UnaryOperator<String> topicOfName, @Nullable Long graceMs, int partitions) {
        var draft = new QueryPlan(
                queries.stream()
                        .map(query -> new QueryPlan.View(
                                new Table(query.name(), "", List.of(), List.of(), true), query.root()))
                        .toList(),
                graceMs,
                partitions);
        if (draft.tables().isEmpty()) {
            throw new SqlException("the query reads no table: name one after FROM")
                    .at(queries.get(0).line());
        }
        var changes = new Changes(new EventTimes(draft));
        Set<Node> checked = new HashSet<>();
        for (Query query : queries) {
            try {
                check(query.root(), changes, checked);
            } catch (SqlException e) {
                throw e.at(query.line());
            }
        }
        if (graceMs != null
                && draft.nodes().stream().noneMatch(node -> changes.times().expires(node))) {
            throw new SqlException("grace has no effect here: group events by a window, or join them within an interval"
                            + OR_NO_GRACE)
                    .at(queries.get(0).line());
        }
        // Results are derived from the views as they were written, so that no other view changes their keys.
        var keys = new UniqueKeys(false);
        List<Node> roots = JobOptimizer.apply(
                queries.stream().map(Query::root).toList(), graceMs != null, partitions, new UniqueKeys(false)::keysOf);
        List<QueryPlan.View> views = new ArrayList<>();
        for (Query query : queries) {
            var result = new Table(
                    query.name(),
                    topicOfName.apply(query.name()),
                    query.root().columns().stream()
                            .map(column -> column.with(null))
                            .toList(),
                    keyOf(query.root(), keys),
                    changes.retracts(query.root()));
            views.add(new QueryPlan.View(result, roots.get(views.size())));
        }
        var plan = new QueryPlan(List.copyOf(views), graceMs, partitions);
        List<Table> written = draft.tablesAsWritten();
        return written.equals(plan.tablesAsWritten())
                ? plan
                : new QueryPlan(plan.views(), graceMs, partitions, QueryPlan.REVISION, written);
    }

    /** Returns the tables that a node of a plan reads, with only the columns that it needs itself. */
    public static List<Table> tablesOf(Node root) {
        return QueryPlan.tablesBelow(UnusedColumns.drop(List.of(root)));
    }

    private static List<String> keyOf(Node root, UniqueKeys known) {
        List<Column> columns = root.columns();
        // Other results keep their row ids, since their existing targets have a column for those.
        boolean isDocument = root instanceof Node.Project project
                && project.values().stream()
                        .anyMatch(value -> value instanceof Expression.Call call
                                && call.function().matches("jsonb?_(build_.*|concat|delete|strip_nulls)|.*to_jsonb?"));
        List<List<Integer>> keys = known.keysOf(root);
        return (keys.isEmpty() && isDocument ? UniqueKeys.withShortGroups(root) : keys)
                .stream()
                        .limit(1)
                        .flatMap(List::stream)
                        .map(column -> columns.get(column).name())
                        .toList();
    }

    private static void check(Node node, Changes changes, Set<Node> checked) {
        if (!checked.add(node)) {
            return;
        }
        node.inputs().forEach(input -> check(input, changes, checked));
        EventTimes times = changes.times();
        if (node instanceof Join join && join.lookup()) {
            require(
                    !changes.retracts(join.left()),
                    "FOR SYSTEM_TIME enriches events, but the rows before it can change: use a plain JOIN");
            require(
                    !join.right().contains(Node.Values.class::isInstance),
                    "FOR SYSTEM_TIME can't look up VALUES: use a plain JOIN");
        } else if (times.graceMs() == null) {
            return;
        } else if (node instanceof Window window) {
            requireEventTime(
                    times.lagMs(window.input(), window.time()) != null, window.input(), window.time(), changes);
        } else if (node instanceof Session session) {
            boolean isEventTime = Objects.equals(times.lagMs(session.input(), session.time()), EventTimes.EVENT_LAG_MS);
            requireEventTime(
                    isEventTime && !changes.retracts(session.input()), session.input(), session.time(), changes);
        } else if (node instanceof Aggregate aggregate && !times.expires(node)) {
            for (int column : aggregate.groups()) {
                ColumnOrigin origin = ColumnOrigin.of(aggregate.input(), column);
                require(
                        origin.grouped() || !origin.isWindowBound(),
                        "grace can't close these windows: "
                                + (origin.sides().isEmpty()
                                        ? "group the window's own rows by window_end"
                                        : "join after GROUP BY, or with FOR SYSTEM_TIME AS OF now()")
                                + OR_NO_GRACE);
            }
        }
    }

    private static void requireEventTime(boolean holds, Node input, int column, Changes changes) {
        require(
                holds,
                "grace can't close the windows of "
                        + input.columns().get(column).name()
                        + (changes.retracts(input)
                                ? ", since its rows can change: use a source that only adds rows"
                                : ": use one time of each table, before any plain JOIN")
                        + OR_NO_GRACE);
    }

    private static void require(boolean holds, String refusal) {
        if (!holds) {
            throw new SqlException(refusal);
        }
    }
}
