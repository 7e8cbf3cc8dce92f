package dev.millrace.streams.stage;

import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.plan.Step;
import org.jspecify.annotations.Nullable;

/** Checks a topic that is read twice, once or both times as a table. Both share the first one's source, with its serdes and event times. */
final class SharedSources {

    private SharedSources() {}

    /** Refuses options of the second reading that would have no effect. */
    static void requireCompatible(Step.Source first, Consumed<?, ?> second) {
        if (differs(first.keySerde(), second.keySerde())
                || differs(first.valueSerde(), second.valueSerde())
                || differs(first.timestampExtractor(), second.timestampExtractor())) {
            throw new TopologyException(
                    "Topic " + first.topics() + " is read twice, with different serdes or timestamp extractors: "
                            + "read it once and use the stream twice; toTable() makes a table of it.");
        }
    }

    /** Compares classes: serdes have no {@code equals}, and their factories return a new object each time. */
    private static boolean differs(@Nullable Object first, @Nullable Object second) {
        return second != null && (first == null || first.getClass() != second.getClass());
    }
}
