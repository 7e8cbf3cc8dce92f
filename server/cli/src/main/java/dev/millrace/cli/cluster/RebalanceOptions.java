package dev.millrace.cli.cluster;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The options of a rebalance.
 *
 * @param replicationFactor null to keep each partition's
 * @param without the brokers that lose all replicas
 * @param throttleBytesPerSecond null for no limit
 */
public record RebalanceOptions(
        @Nullable Integer replicationFactor,
        Set<Integer> without,
        @Nullable Integer throttleBytesPerSecond,
        boolean dryRun) {}
