package dev.millrace.broker.metadata.controller;

import java.util.Set;
import org.apache.kafka.common.internals.Topic;

/**
 * The facts of a node that limit its partitions.
 *
 * @param heapBytes the JVM's maximum heap
 * @param ownTopics the topics without which the worker and the registry of the process can't start
 */
public record PartitionLimit(long heapBytes, Set<String> ownTopics) {
    public static final PartitionLimit NONE = new PartitionLimit(Long.MAX_VALUE, Set.of());

    /** Returns whether the topic may be created on a full node. */
    boolean exempts(String topic) {
        return Topic.isInternal(topic) || ownTopics.contains(topic);
    }
}
