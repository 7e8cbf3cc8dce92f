package dev.millrace.streams.plan;

import dev.millrace.streams.kstream.TimeWindows;
import java.util.List;

/** An operation on windows. */
public sealed interface WindowStep extends Step {

    /** Aggregates a stream by key and window. */
    record Aggregate(Folding folding, TimeWindows windows, StoreSpec store) implements WindowStep {

        @Override
        public List<StoreSpec> stores() {
            return List.of(store);
        }
    }
}
