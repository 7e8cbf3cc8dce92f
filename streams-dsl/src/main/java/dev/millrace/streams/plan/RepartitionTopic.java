package dev.millrace.streams.plan;

import org.jspecify.annotations.Nullable;

/**
 * A topic between two sub-topologies.
 *
 * @param name without the application's id in front
 * @param partitions null to use the number of the topics upstream
 * @param keepsNullKeys whether a join downstream needs the records without a key too
 * @param readFirst whether it has the rows of a table that goes before streams; see {@link InputPlan}
 */
public record RepartitionTopic(String name, @Nullable Integer partitions, boolean keepsNullKeys, boolean readFirst) {

    public RepartitionTopic withNullKeys() {
        return new RepartitionTopic(name, partitions, true, readFirst);
    }

    public RepartitionTopic withReadFirst() {
        return new RepartitionTopic(name, partitions, keepsNullKeys, true);
    }
}
