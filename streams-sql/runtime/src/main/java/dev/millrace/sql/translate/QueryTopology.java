package dev.millrace.sql.translate;

import dev.millrace.sql.expression.Environment;
import dev.millrace.sql.plan.Aggregate;
import dev.millrace.sql.plan.Index;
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
        return switch (node) {
            case Node.Scan scan -> scans.translate(scan);
            case Node.Values values -> scans.translate(values);
            case Node.Filter filter -> RowTranslator.translate(filter, translation);
            case Node.Project project -> RowTranslator.translate(project, translation);
            case Node.Unnest unnest -> RowTranslator.translate(unnest, translation);
            case Node.Union union -> RowTranslator.translate(union, translation);
            case Index index -> JoinTranslator.translate(index, translation);
            case Join join -> JoinTranslator.translate(join, translation);
            case Aggregate aggregate -> GroupTranslator.translate(aggregate, translation);
            case Rank rank -> GroupTranslator.translate(rank, translation);
            case Over over -> new OverTranslator(over).translate(translation);
            case Timed timed -> new TimedTranslator(timed).translate(translation);
            case Recursion.Levels levels -> RecursionTranslator.translate(levels, translation);
            case Recursion recursion -> RecursionTranslator.translate(recursion, translation);
            case Window window -> WindowTranslator.translate(window, translation);
            case Session session -> WindowTranslator.translate(session, translation);
        };
    }
}
