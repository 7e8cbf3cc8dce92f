package dev.millrace.broker.peer;

import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ObjLongConsumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;

/**
 * Asks another broker for the high watermarks of partitions that it leads. Any thread.
 *
 * @param found gets each partition that the broker answers without an error, on any thread
 */
public record EndOffsetQuery(BrokerChannel brokers, int leader, long timeoutMs, ObjLongConsumer<TopicPartition> found) {

    /** Keeps each request short on the other broker's network loop. */
    private static final int PARTITIONS_PER_REQUEST_MAX = 1_000;

    /** Sends one request after the other, until one fails. */
    public void ask(List<TopicPartition> partitions, ResponseCallback<Boolean> done) {
        if (partitions.isEmpty()) {
            done.answer(true);
            return;
        }
        int count = Math.min(partitions.size(), PARTITIONS_PER_REQUEST_MAX);
        brokers.<ListOffsetsResponse>send(
                leader,
                request(partitions.subList(0, count)),
                timeoutMs,
                ResponseCallback.of(
                        response -> {
                            read(response);
                            ask(partitions.subList(count, partitions.size()), done);
                        },
                        done::fail));
    }

    private static ListOffsetsRequest.Builder request(List<TopicPartition> partitions) {
        Map<String, ListOffsetsTopic> topics = new HashMap<>();
        for (TopicPartition partition : partitions) {
            topics.computeIfAbsent(partition.topic(), name -> new ListOffsetsTopic().setName(name))
                    .partitions()
                    .add(new ListOffsetsPartition()
                            .setPartitionIndex(partition.partition())
                            .setTimestamp(ListOffsetsRequest.LATEST_TIMESTAMP));
        }
        return ListOffsetsRequest.Builder.forConsumer(false, IsolationLevel.READ_UNCOMMITTED)
                .setTargetTimes(List.copyOf(topics.values()));
    }

    private void read(ListOffsetsResponse response) {
        for (ListOffsetsTopicResponse topic : response.topics()) {
            for (ListOffsetsPartitionResponse partition : topic.partitions()) {
                if (partition.errorCode() == 0) {
                    found.accept(new TopicPartition(topic.name(), partition.partitionIndex()), partition.offset());
                }
            }
        }
    }
}
