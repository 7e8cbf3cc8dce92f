package dev.millrace.sql.translate;

import dev.millrace.sql.expression.Environment;
import dev.millrace.sql.plan.Aggregate;
import dev.millrace.sql.plan.Join;
import dev.millrace.sql.plan.Node;
import dev.millrace.sql.plan.Over;
import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.plan.Rank;
import dev.millrace.sql.plan.Recursion;
import dev.millrace.sql.plan.Session;
import dev.millrace.sql.plan.Timed;
import dev.millrace.sql.plan.Window;
import dev.millrace.sql.topic.RowFormat;
import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.Topology;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Builds the topology of a plan. It needs exactly-once. */
public final class QueryTopology {

    private QueryTopology() {}

    public static Topology of(QueryPlan plan, RowFormat format) {
        return of(plan, format, null, Environment.NONE);
    }

    /** @param idle the pause of the input after which the wall clock closes windows; null for never. It has no effect on the form of the state */
    public static Topology of(QueryPlan plan, RowFormat format, @Nullable Duration idle, Environment functions) {
        var builder = idle == null ? new StreamsBuilder() : new StreamsBuilder().closeWindowsWhenIdle(idle);
        var translation = new Translation(plan, functions);
        var scans = new ScanTranslator(translation, builder, format);
        plan.nodes().forEach(node -> translation.add(node, () -> translate(node, scans, translation)));
        plan.views().forEach(view -> ResultTranslator.translate(view, format, translation));
        return builder.build();
    }

    private static Placed translate(Node node, ScanTranslator scans, Translation translation) {
        if (node instanceof Node.Scan scan) {
            return scans.translate(scan);
        } else if (node instanceof Node.Values values) {
            return scans.translate(values);
        } else if (node instanceof Node.Filter filter) {
            return RowTranslator.translate(filter, translation);
        } else if (node instanceof Node.Project project) {
            return RowTranslator.translate(project, translation);
        } else if (node instanceof Node.Unnest unnest) {
            return RowTranslator.translate(unnest, translation);
        } else if (node instanceof Node.Union union) {
            return RowTranslator.translate(union, translation);
        } else if (node instanceof Join join) {
            return JoinTranslator.translate(join, translation);
        } else if (node instanceof Aggregate aggregate) {
            return GroupTranslator.translate(aggregate, translation);
        } else if (node instanceof Rank rank) {
            return GroupTranslator.translate(rank, translation);
        } else if (node instanceof Over over) {
            return new OverTranslator(over).translate(translation);
        } else if (node instanceof Timed timed) {
            return new TimedTranslator(timed).translate(translation);
        } else if (node instanceof Recursion.Levels levels) {
            return RecursionTranslator.translate(levels, translation);
        } else if (node instanceof Recursion recursion) {
            return RecursionTranslator.translate(recursion, translation);
        } else if (node instanceof Window window) {
            return WindowTranslator.translate(window, translation);
        }
        return WindowTranslator.translate((Session) node, translation);
    }
}
