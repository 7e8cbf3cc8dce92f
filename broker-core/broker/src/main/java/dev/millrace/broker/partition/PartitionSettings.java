package dev.millrace.broker.partition;

import dev.millrace.broker.metadata.config.CordonedLogDirs;
import java.util.Map;

/**
 * Holds the broker settings that partitions use.
 *
 * @param nodeId node.id
 * @param retentionCheckIntervalMs log.retention.check.interval.ms
 * @param producerIdExpirationMs producer.id.expiration.ms
 * @param producerIdExpirationCheckIntervalMs producer.id.expiration.check.interval.ms
 * @param cleaner the settings of the log cleaner
 * @param movesMax num.replica.alter.log.dirs.threads: how many partitions move between log directories concurrently; 0
 *     for the number of log directories
 * @param brokerConfigs all settings of the configuration file, by Kafka's names
 * @param cordonedLogDirs the log directories that get no new partitions
 */
public record PartitionSettings(
        int nodeId,
        long retentionCheckIntervalMs,
        long producerIdExpirationMs,
        long producerIdExpirationCheckIntervalMs,
        CleanerSettings cleaner,
        int movesMax,
        Map<String, String> brokerConfigs,
        CordonedLogDirs cordonedLogDirs) {}
