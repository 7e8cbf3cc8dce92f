package dev.millrace.streams.plan;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.plan.time.Millis;
import dev.millrace.streams.plan.time.Windowing;

/** Describes how steps depend on their clocks. */
final class ClockSteps {

    private ClockSteps() {}

    /** Returns whether event time closes a window of the step, fires a timer, or lets its state expire. */
    static boolean closesByTime(Step step) {
        if (step instanceof WindowStep.Aggregate aggregate) {
            return aggregate.windowing().graceMs() != Long.MAX_VALUE;
        } else if (step instanceof WindowStep.SuppressUntilClosed suppress) {
            return suppress.graceMs() != Long.MAX_VALUE;
        } else if (step instanceof RelationStep.Stateful stateful) {
            return stateful.expires();
        }
        return (step.holdsResults() && !(step instanceof RelationStep.Result))
                || step instanceof StreamStep.Deduplicate;
    }

    /** Returns an event time before which the step does not treat a record as late. */
    static long lateFromMs(Step step, long timestampMs) {
        if (step instanceof WindowStep.Aggregate aggregate) {
            Windowing windowing = aggregate.windowing();
            return Millis.sum(windowing.closingMs(windowing.firstEndMs(timestampMs)), windowing.graceMs());
        } else if (step instanceof JoinStep.WithStream join) {
            return Millis.sum(timestampMs, join.windows().graceMs());
        } else if (step instanceof StreamStep.Deduplicate deduplicate) {
            return Millis.sum(timestampMs, deduplicate.withinMs());
        } else if (step instanceof RelationStep.Stateful stateful) {
            return Millis.sum(timestampMs, requireNonNull(stateful.state().graceMs()));
        }
        return Long.MAX_VALUE;
    }
}
