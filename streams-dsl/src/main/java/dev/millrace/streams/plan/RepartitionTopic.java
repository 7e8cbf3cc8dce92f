package dev.millrace.streams.plan;

import org.jspecify.annotations.Nullable;

/**
 * A topic between two sub-topologies.
 *
 * @param name without the application's id in front
 * @param partitions null to use the number of the topics upstream
 * @param keepsNullKeys whether a join downstream needs the records without a key too
 * @param readFirst whether it has the rows of a table that goes before streams; see {@link InputPlan}
 * @param explicit whether the program has asked for the topic itself, so that no record may bypass it
 */
public record RepartitionTopic(
        String name, @Nullable Integer partitions, boolean keepsNullKeys, boolean readFirst, boolean explicit) {

    public RepartitionTopic withNullKeys() {
        return new RepartitionTopic(name, partitions, true, readFirst, explicit);
    }

    public RepartitionTopic withReadFirst() {
        return new RepartitionTopic(name, partitions, keepsNullKeys, true, explicit);
    }

    public RepartitionTopic asExplicit() {
        return new RepartitionTopic(name, partitions, keepsNullKeys, readFirst, true);
    }
}
