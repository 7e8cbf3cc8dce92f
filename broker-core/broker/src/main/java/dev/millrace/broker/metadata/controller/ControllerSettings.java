package dev.millrace.broker.metadata.controller;

import dev.millrace.broker.metadata.config.CordonedLogDirs;
import java.util.Map;

/**
 * The broker configs that the controller uses.
 *
 * @param defaultPartitions num.partitions
 * @param defaultReplicationFactor default.replication.factor
 * @param deleteTopicEnable delete.topic.enable
 * @param brokerConfigs all configs from the configuration file, by Kafka's name
 * @param cordonedLogDirs the log directories that get no new partitions
 * @param brokerCheck runs last for a change of one broker's configs
 * @param partitionLimit limits new topics, partitions and replicas
 */
public record ControllerSettings(
        int defaultPartitions,
        short defaultReplicationFactor,
        boolean deleteTopicEnable,
        Map<String, String> brokerConfigs,
        CordonedLogDirs cordonedLogDirs,
        BrokerConfigCheck brokerCheck,
        PartitionLimit partitionLimit) {

    /** Kafka's defaults. */
    public static final ControllerSettings DEFAULT =
            new ControllerSettings(1, (short) 1, true, Map.of(), CordonedLogDirs.NONE);

    public ControllerSettings(
            int defaultPartitions,
            short defaultReplicationFactor,
            boolean deleteTopicEnable,
            Map<String, String> brokerConfigs,
            CordonedLogDirs cordonedLogDirs) {
        this(
                defaultPartitions,
                defaultReplicationFactor,
                deleteTopicEnable,
                brokerConfigs,
                cordonedLogDirs,
                BrokerConfigCheck.NONE,
                PartitionLimit.NONE);
    }

    public ControllerSettings with(BrokerConfigCheck check) {
        return new ControllerSettings(
                defaultPartitions,
                defaultReplicationFactor,
                deleteTopicEnable,
                brokerConfigs,
                cordonedLogDirs,
                check,
                partitionLimit);
    }

    public ControllerSettings with(PartitionLimit limit) {
        return new ControllerSettings(
                defaultPartitions,
                defaultReplicationFactor,
                deleteTopicEnable,
                brokerConfigs,
                cordonedLogDirs,
                brokerCheck,
                limit);
    }
}
