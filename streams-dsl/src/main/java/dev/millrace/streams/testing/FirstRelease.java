package dev.millrace.streams.testing;

import dev.millrace.streams.kstream.TimeWindows;
import dev.millrace.streams.plan.Step;
import dev.millrace.streams.plan.StreamStep;
import dev.millrace.streams.plan.TableStep;
import dev.millrace.streams.plan.TopologyPlan;
import dev.millrace.streams.plan.WindowStep;
import dev.millrace.streams.plan.Windowing;
import java.util.Set;

/** Recognizes the topologies that the first version of the library can build. Their tests expect one commit for all waiting records. */
final class FirstRelease {

    private static final Set<Class<?>> STEPS = Set.of(
            Step.Source.class,
            Step.Sink.class,
            StreamStep.Filter.class,
            StreamStep.Map.class,
            StreamStep.SelectKey.class,
            StreamStep.MapValues.class,
            StreamStep.FlatMap.class,
            StreamStep.FlatMapValues.class,
            StreamStep.PassThrough.class,
            StreamStep.DropNullKeys.class,
            StreamStep.Peek.class,
            StreamStep.Foreach.class,
            TableStep.Filter.class,
            TableStep.MapValues.class,
            TableStep.Aggregate.class);

    private FirstRelease() {}

    static boolean canBuild(TopologyPlan plan) {
        return plan.subTopologies().stream()
                .flatMap(sub -> sub.nodes().stream())
                .allMatch(node -> has(node.step()));
    }

    private static boolean has(Step step) {
        return step instanceof WindowStep.Aggregate aggregate
                ? !aggregate.finalOnly()
                        && aggregate.windowing() instanceof Windowing.Fixed fixed
                        && fixed.windows() instanceof TimeWindows
                : STEPS.contains(step.getClass());
    }
}
