package dev.millrace.broker.partition;

import dev.millrace.broker.log.config.CompactionConfig;
import dev.millrace.broker.log.config.LogConfig;
import dev.millrace.broker.log.config.TargetCompression;
import dev.millrace.broker.metadata.config.BrokerConfigLayers;
import dev.millrace.broker.metadata.config.TopicConfigs;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.TopicConfig;

/**
 * Holds the settings of a partition.
 *
 * @param minInsyncReplicas min.insync.replicas: how many replicas must be in sync for acks=all
 * @param flushMessages flush.messages: how many records may be appended before a flush
 * @param flushMs flush.ms: how long a record may stay unflushed
 * @param verifiesTransactions transaction.partition.verification.enable, a broker setting
 */
record PartitionConfig(
        LogConfig log,
        int minInsyncReplicas,
        long flushMessages,
        long flushMs,
        boolean verifiesTransactions,
        ThrottledReplicas throttledLeaders,
        ThrottledReplicas throttledFollowers) {

    private static final String PRODUCER_ID_EXPIRATION = "producer.id.expiration.ms";
    private static final String VERIFIES_TRANSACTIONS = "transaction.partition.verification.enable";

    /** Returns whether a record counts as stored only after its flush. */
    boolean flushesEveryRecord() {
        return flushMessages == 1;
    }

    /**
     * @param overrides the settings of the topic
     * @param producerIdExpirationMs producer.id.expiration.ms, a broker setting
     */
    static PartitionConfig of(Map<String, String> overrides, BrokerConfigLayers brokers, long producerIdExpirationMs) {
        Values values = new Values(overrides, brokers);
        String cleanupPolicy = values.text(TopicConfig.CLEANUP_POLICY_CONFIG);
        String internalSegmentBytes = overrides.get("internal.segment.bytes");
        LogConfig log = new LogConfig(
                internalSegmentBytes == null
                        ? (int) values.number(TopicConfig.SEGMENT_BYTES_CONFIG)
                        : Integer.parseInt(internalSegmentBytes),
                values.number(TopicConfig.SEGMENT_MS_CONFIG),
                (int) values.number(TopicConfig.INDEX_INTERVAL_BYTES_CONFIG),
                (int) values.number(TopicConfig.SEGMENT_INDEX_BYTES_CONFIG),
                (int) values.number(TopicConfig.MAX_MESSAGE_BYTES_CONFIG),
                (int) values.number(TopicConfig.MAX_DECOMPRESSED_MESSAGE_BYTES_CONFIG),
                values.number(TopicConfig.RETENTION_MS_CONFIG),
                values.number(TopicConfig.RETENTION_BYTES_CONFIG),
                cleanupPolicy.contains(TopicConfig.CLEANUP_POLICY_DELETE),
                cleanupPolicy.contains(TopicConfig.CLEANUP_POLICY_COMPACT),
                values.text(TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG).equals("LogAppendTime"),
                values.number(TopicConfig.MESSAGE_TIMESTAMP_BEFORE_MAX_MS_CONFIG),
                values.number(TopicConfig.MESSAGE_TIMESTAMP_AFTER_MAX_MS_CONFIG),
                ofBroker(PRODUCER_ID_EXPIRATION, brokers).map(Long::parseLong).orElse(producerIdExpirationMs),
                values.number(TopicConfig.SEGMENT_JITTER_MS_CONFIG),
                values.number(TopicConfig.FILE_DELETE_DELAY_MS_CONFIG),
                new CompactionConfig(
                        Double.parseDouble(values.text(TopicConfig.MIN_CLEANABLE_DIRTY_RATIO_CONFIG)),
                        values.number(TopicConfig.MIN_COMPACTION_LAG_MS_CONFIG),
                        values.number(TopicConfig.MAX_COMPACTION_LAG_MS_CONFIG),
                        values.number(TopicConfig.DELETE_RETENTION_MS_CONFIG)),
                TargetCompression.of(
                        values.text(TopicConfig.COMPRESSION_TYPE_CONFIG),
                        (int) values.number(TopicConfig.COMPRESSION_GZIP_LEVEL_CONFIG),
                        (int) values.number(TopicConfig.COMPRESSION_LZ4_LEVEL_CONFIG),
                        (int) values.number(TopicConfig.COMPRESSION_ZSTD_LEVEL_CONFIG)));
        return new PartitionConfig(
                log,
                (int) values.number(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG),
                values.number(TopicConfig.FLUSH_MESSAGES_INTERVAL_CONFIG),
                values.number(TopicConfig.FLUSH_MS_CONFIG),
                verifiesTransactions(brokers),
                ThrottledReplicas.parse(overrides.get("leader.replication.throttled.replicas")),
                ThrottledReplicas.parse(overrides.get("follower.replication.throttled.replicas")));
    }

    private static boolean verifiesTransactions(BrokerConfigLayers brokers) {
        return ofBroker(VERIFIES_TRANSACTIONS, brokers)
                .map(Boolean::parseBoolean)
                .orElse(true);
    }

    private static Optional<String> ofBroker(String name, BrokerConfigLayers brokers) {
        return Optional.ofNullable(brokers.value(name)).map(String::strip);
    }

    private record Values(Map<String, String> overrides, BrokerConfigLayers brokers) {

        long number(String name) {
            return TopicConfigs.number(name, overrides, brokers);
        }

        String text(String name) {
            return TopicConfigs.text(name, overrides, brokers);
        }
    }
}
