package dev.millrace.streams.runtime.commit;

import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.plan.TopicLayout;
import dev.millrace.streams.plan.time.TimePolicy;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.TopicConfig;

/**
 * Keeps a wrong timestamp from stopping a topology that limits the jumps of its clocks, or takes its times from the columns of relations.
 * By default, a broker refuses a record that is over an
 * hour ahead of its clock.
 *
 * @param topicDefaults settings of internal topics, whose records have to keep their event time. Before Kafka 3.6, brokers have neither
 *     these settings nor the limit
 * @param outputs the topics in which the current time replaces such a timestamp
 */
public record FutureTimestamps(Map<String, String> topicDefaults, Set<String> outputs) {

    /** Leaves the decision to the brokers. */
    static final FutureTimestamps UNCHANGED = new FutureTimestamps(Map.of(), Set.of());

    /** The default of {@code message.timestamp.after.max.ms}. */
    private static final long AHEAD_MS_MAX = Duration.ofHours(1).toMillis();

    public static FutureTimestamps of(TopicLayout topics, TimePolicy time) {
        if (time.jumpMsMax() == TimePolicy.NEVER
                && !(topics instanceof InternalTopics own && own.plan().expiresRelations())) {
            return UNCHANGED;
        }
        Set<String> internal = topics.repartitionTopics();
        return new FutureTimestamps(
                Map.of(TopicConfig.MESSAGE_TIMESTAMP_AFTER_MAX_MS_CONFIG, Long.toString(Long.MAX_VALUE)),
                topics.operators().stream()
                        .flatMap(operator -> operator.writes().stream())
                        .filter(topic -> !internal.contains(topic))
                        .collect(Collectors.toUnmodifiableSet()));
    }

    /** Returns the record, or a copy with the current time if it is a result that brokers would refuse. */
    ProducerRecord<byte[], byte[]> limit(ProducerRecord<byte[], byte[]> record) {
        Long timestampMs = record.timestamp();
        if (timestampMs == null || !outputs.contains(record.topic())) {
            return record;
        }
        long nowMs = System.currentTimeMillis();
        return timestampMs - nowMs <= AHEAD_MS_MAX
                ? record
                : new ProducerRecord<>(
                        record.topic(), record.partition(), nowMs, record.key(), record.value(), record.headers());
    }
}
