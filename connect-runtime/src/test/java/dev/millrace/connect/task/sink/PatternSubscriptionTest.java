package dev.millrace.connect.task.sink;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collection;
import java.util.Collections;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PatternSubscriptionTest implements ConsumerRebalanceListener {

    private int subscriptions;

    private final MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("earliest") {
        @Override
        public synchronized void subscribe(Pattern pattern, ConsumerRebalanceListener listener) {
            subscriptions++;
        }
    };

    @ParameterizedTest
    @CsvSource({"10, 60", "10000, 12", "1000000, 2"})
    void looks_for_new_topics_less_often_in_a_larger_cluster(int partitions, int looksPerMinute) {
        consumer.updatePartitions(
                "other", Collections.nCopies(partitions, new PartitionInfo("other", 0, null, null, null)));
        var subscription = new PatternSubscription(consumer, Pattern.compile("shop_.*"), this);

        for (long nowMs = 0; nowMs < 60_000; nowMs += 100) {
            subscription.update(nowMs);
        }

        assertThat(subscriptions).isEqualTo(looksPerMinute);
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}
}
