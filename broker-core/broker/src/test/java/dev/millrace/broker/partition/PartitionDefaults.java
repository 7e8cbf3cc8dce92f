package dev.millrace.broker.partition;

import dev.millrace.broker.log.config.CleaningLimits;
import dev.millrace.broker.metadata.config.CordonedLogDirs;
import java.util.Map;

/** The settings of partitions with Kafka's defaults. */
public final class PartitionDefaults {

    public static final CleanerSettings CLEANER =
            new CleanerSettings(true, 1, 15_000, Double.MAX_VALUE, new CleaningLimits(128L << 20, 0.9, 256 << 10));

    private PartitionDefaults() {}

    public static PartitionSettings ofNode(int nodeId) {
        return new PartitionSettings(nodeId, 300_000, 86_400_000, 600_000, CLEANER, 0, Map.of(), CordonedLogDirs.NONE);
    }
}
