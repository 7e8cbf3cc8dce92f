package dev.millrace.broker;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A Java consumer that is polled while the test waits, and records its rebalances. Test thread only. */
final class PolledConsumer implements AutoCloseable, ConsumerRebalanceListener {

    final KafkaConsumer<String, String> consumer;
    final List<String> values = new ArrayList<>();
    final List<TopicPartition> revoked = new ArrayList<>();
    final List<TopicPartition> lost = new ArrayList<>();

    PolledConsumer(String bootstrapServers, String groupId, Map<String, Object> config) {
        Map<String, Object> all = new HashMap<>(Map.of(
                ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG,
                bootstrapServers,
                ConsumerConfig.GROUP_ID_CONFIG,
                groupId,
                ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                "earliest",
                ConsumerConfig.HEARTBEAT_INTERVAL_MS_CONFIG,
                100,
                ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG,
                20,
                ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
                false));
        if ("consumer".equals(config.get(ConsumerConfig.GROUP_PROTOCOL_CONFIG))) {
            // In the new protocol the broker sets it (KIP-848).

            all.remove(ConsumerConfig.HEARTBEAT_INTERVAL_MS_CONFIG);
        }
        all.putAll(config);
        consumer = new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer());
    }

    PolledConsumer subscribe(String... topics) {
        consumer.subscribe(List.of(topics), this);
        return this;
    }

    PolledConsumer subscribe(SubscriptionPattern pattern) {
        consumer.subscribe(pattern, this);
        return this;
    }

    Set<TopicPartition> assignment() {
        return consumer.assignment();
    }

    void poll() {
        for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(20))) {
            values.add(record.value());
        }
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        revoked.addAll(partitions);
    }

    @Override
    public void onPartitionsLost(Collection<TopicPartition> partitions) {
        lost.addAll(partitions);
    }

    @Override
    public void close() {
        consumer.close();
    }

    /** Polls all members until the condition holds. */
    static void until(Callable<Boolean> condition, PolledConsumer... members) {
        await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(1)).until(() -> {
            for (PolledConsumer member : members) {
                member.poll();
            }
            return condition.call();
        });
    }

    /** Polls all members until every partition is assigned and all have equally many. */
    static void untilShared(int partitions, PolledConsumer... members) {
        until(
                () -> Stream.of(members).allMatch(member -> member.assignment().size() == partitions / members.length)
                        && Stream.of(members)
                                        .flatMap(member -> member.assignment().stream())
                                        .collect(Collectors.toSet())
                                        .size()
                                == partitions,
                members);
    }

    static Set<String> valuesOf(PolledConsumer... members) {
        return Stream.of(members)
                .flatMap(member -> member.values.stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
