package dev.millrace.operations.cluster.nodes;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A partition that is offline or under-replicated.
 *
 * @param leader null for an offline partition
 */
public record TroubledPartition(
        String topic, int partition, @Nullable Integer leader, List<Integer> replicas, List<Integer> inSync) {}
