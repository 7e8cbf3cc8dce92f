package dev.millrace.streams.process;

import dev.millrace.streams.plan.InternalTopics;
import java.time.Instant;
import java.time.InstantSource;

/**
 * Settings that all tasks of an application share.
 *
 * @param dirtyKeysMax the number of changed keys that a cached store combines before they go downstream; 0 for none
 */
public record TaskBlueprint(
        InternalTopics topics,
        Defaults defaults,
        FailurePolicy failurePolicy,
        int dirtyKeysMax,
        Counters counters,
        InstantSource wallClock) {

    /** Creates the settings of tasks whose wall clock stands still. */
    public TaskBlueprint(
            InternalTopics topics,
            Defaults defaults,
            FailurePolicy failurePolicy,
            int dirtyKeysMax,
            Counters counters) {
        this(topics, defaults, failurePolicy, dirtyKeysMax, counters, InstantSource.fixed(Instant.EPOCH));
    }
}
