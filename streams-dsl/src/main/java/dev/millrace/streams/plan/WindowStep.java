package dev.millrace.streams.plan;

import dev.millrace.streams.kstream.Merger;
import dev.millrace.streams.kstream.Suppressed;
import dev.millrace.streams.plan.time.Millis;
import dev.millrace.streams.plan.time.Windowing;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** An operation that depends on the progress of event time. */
public sealed interface WindowStep extends Step {

    StoreSpec store();

    @Override
    default List<StoreSpec> stores() {
        return List.of(store());
    }

    @Override
    default boolean holdsResults() {
        return !(this instanceof Aggregate aggregate) || aggregate.finalOnly();
    }

    /**
     * Aggregates a stream by key and window.
     *
     * @param merger null unless sessions are aggregated by a function of the program
     * @param finalOnly whether a window has one result, when it closes
     */
    record Aggregate(
            Folding folding,
            @Nullable Merger<Object, Object> merger,
            Windowing windowing,
            boolean finalOnly,
            StoreSpec store)
            implements WindowStep {}

    /**
     * Holds the rows of a table until their windows close.
     *
     * @param windowings those of all aggregates upstream; a window is closed when it is for all of them
     * @param localAggregates the aggregates among them with no repartition topic in between
     * @param localLimits the {@link SuppressUntilLimit} steps upstream with no repartition topic in between
     * @param followsCache whether a store on the way from those may combine changes
     */
    record SuppressUntilClosed(
            List<Windowing> windowings,
            List<PlanNode> localAggregates,
            List<PlanNode> localLimits,
            boolean followsCache,
            Suppressed.BufferConfig buffer,
            StoreSpec store)
            implements WindowStep {

        public long graceMs() {
            return greatest(Windowing::graceMs);
        }

        public long closingDelayMs() {
            return greatest(Windowing::closingDelayMs);
        }

        /** Returns the latest closing time of a window whose records are no newer than the time. */
        public long lastClosingMs(long timeMs) {
            return Millis.sum(greatest(windowing -> windowing.lastEndMs(timeMs)), closingDelayMs());
        }

        /** Returns the earliest timestamp that the result of a window with the closing time can have. */
        public long earliestResultMs(long closingMs) {
            long endMs = closingMs - closingDelayMs();
            return windowings.stream()
                    .mapToLong(windowing -> windowing.earliestResultMs(endMs))
                    .min()
                    .orElseThrow();
        }

        private long greatest(ToLongFunction<Windowing> measure) {
            return windowings.stream().mapToLong(measure).max().orElseThrow();
        }
    }

    /** Holds the changes of each row of a table for a span of event time. */
    record SuppressUntilLimit(long limitMs, Suppressed.BufferConfig buffer, StoreSpec store) implements WindowStep {}
}
