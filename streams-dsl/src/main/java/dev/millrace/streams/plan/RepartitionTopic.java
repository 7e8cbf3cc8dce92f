package dev.millrace.streams.plan;

import org.jspecify.annotations.Nullable;

/**
 * A topic between two sub-topologies.
 *
 * @param name without the application's id in front
 * @param partitions null to use the number of the topics upstream
 * @param keepsNullKeys whether a join downstream needs the records without a key too
 */
public record RepartitionTopic(String name, @Nullable Integer partitions, boolean keepsNullKeys) {

    public RepartitionTopic withNullKeys() {
        return new RepartitionTopic(name, partitions, true);
    }
}
