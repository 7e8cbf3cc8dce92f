package dev.millrace.broker.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The only member of a group. Commits one partition per step, and fails if the coordinator returns less than it has
 * acknowledged for any partition. A commit of all partitions would hide a loss.
 */
final class CommittingLoad extends Load {

    private static final Logger LOG = LoggerFactory.getLogger(CommittingLoad.class);

    private final KafkaConsumer<String, String> consumer;
    private final Map<TopicPartition, Long> acknowledged = new HashMap<>();
    private final AtomicLong commits = new AtomicLong();

    /** @param protocol the group.protocol, and the name of the group */
    CommittingLoad(String protocol, String bootstrapServers, String topic) {
        super("group-" + protocol);
        consumer = new KafkaConsumer<>(
                CommittedReader.config(
                        bootstrapServers,
                        Map.of(
                                "group.id",
                                protocol,
                                "group.protocol",
                                protocol,
                                "enable.auto.commit",
                                false,
                                "auto.offset.reset",
                                "earliest",
                                "default.api.timeout.ms",
                                PATIENCE_MS)),
                new StringDeserializer(),
                new StringDeserializer());
        consumer.subscribe(List.of(topic));
    }

    @Override
    void step() {
        var positions =
                List.copyOf(consumer.poll(Duration.ofMillis(200)).nextOffsets().entrySet());
        if (positions.isEmpty()) {
            return;
        }
        var next = positions.get((int) (commits.get() % positions.size()));
        checkOffsets();
        try {
            consumer.commitSync(Map.of(next.getKey(), next.getValue()));
            acknowledged.put(next.getKey(), next.getValue().offset());
            commits.incrementAndGet();
        } catch (CommitFailedException | RebalanceInProgressException e) {
            LOG.warn("The member has to join again: {}", e.toString());
        }
    }

    private void checkOffsets() {
        var stored = consumer.committed(acknowledged.keySet());
        acknowledged.forEach((partition, offset) -> assertThat(stored.get(partition))
                .as("committed offset of %s, acknowledged at %d", partition, offset)
                .matches(found -> found != null && found.offset() >= offset));
    }

    @Override
    long progress() {
        return commits.get();
    }

    @Override
    void finish() {
        checkOffsets();
        consumer.close();
    }
}
