package dev.millrace.streams.plan;

import dev.millrace.streams.kstream.TimeWindows;
import dev.millrace.streams.plan.time.Windowing;
import java.util.Set;

/** Recognizes the topologies that the first version of the library can build. */
public final class FirstRelease {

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

    public static boolean canBuild(TopologyPlan plan) {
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
