package dev.millrace.streams.process;

import dev.millrace.streams.plan.InputPlan;
import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.plan.StoreSpec;
import dev.millrace.streams.state.table.GlobalStore;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Function;

/**
 * Settings that all tasks of an application share.
 *
 * @param dirtyKeysMax the number of changed keys that a cached store combines before they go downstream; 0 for none
 * @param globalStores returns the instance's store of a global table
 * @param inputs the plan of the topics, which takes too long to derive for each of many tasks
 */
public record TaskBlueprint(
        InternalTopics topics,
        Defaults defaults,
        FailurePolicy failurePolicy,
        int dirtyKeysMax,
        Counters counters,
        InstantSource wallClock,
        Function<StoreSpec, GlobalStore> globalStores,
        InputPlan inputs) {

    public TaskBlueprint(
            InternalTopics topics,
            Defaults defaults,
            FailurePolicy failurePolicy,
            int dirtyKeysMax,
            Counters counters,
            InstantSource wallClock,
            Function<StoreSpec, GlobalStore> globalStores) {
        this(topics, defaults, failurePolicy, dirtyKeysMax, counters, wallClock, globalStores, topics.inputPlan());
    }

    /** Creates the settings of tasks whose wall clock stands still and whose global tables are empty. */
    public TaskBlueprint(
            InternalTopics topics,
            Defaults defaults,
            FailurePolicy failurePolicy,
            int dirtyKeysMax,
            Counters counters) {
        this(
                topics,
                defaults,
                failurePolicy,
                dirtyKeysMax,
                counters,
                InstantSource.fixed(Instant.EPOCH),
                GlobalStore::inMemory);
    }

    /** Returns the settings for global tables. Each instance would write the same dead letters. */
    public TaskBlueprint withoutDeadLetters() {
        var policy = new FailurePolicy(
                failurePolicy.deserialization(), failurePolicy.processing(), failurePolicy.production(), null);
        return new TaskBlueprint(topics, defaults, policy, dirtyKeysMax, counters, wallClock, globalStores, inputs);
    }
}
