package dev.millrace.broker.cluster.client;

import dev.millrace.broker.cluster.world.Layout;
import dev.millrace.broker.cluster.world.World;
import java.util.List;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AlterPartitionReassignmentsRequest;
import org.apache.kafka.common.requests.CreateTopicsRequest;
import org.apache.kafka.common.requests.DeleteRecordsRequest;
import org.apache.kafka.common.requests.DeleteTopicsRequest;
import org.apache.kafka.common.requests.ElectLeadersRequest;
import org.apache.kafka.common.requests.FindCoordinatorRequest;

/** Sends an operator's requests, each of them once and with any outcome. */
public final class Administrator {
    private static final String SEGMENT_MS = "3000";

    private final World world;
    private final Caller caller;

    Administrator(World world) {
        this.world = world;
        this.caller = new Caller(world);
    }

    /** Repeats its requests until the topic of the load and those of the coordinators exist. */
    void createTopics(Runnable then) {
        if (Load.ALL.stream().allMatch(partition -> world.latestImage().topic(partition.topic()) != null)) {
            then.run();
            return;
        }
        if (world.latestImage().brokers().size() >= Layout.REPLICAS) {
            createTopic(Load.TOPIC);
            findCoordinator(FindCoordinatorRequest.CoordinatorType.GROUP);
            findCoordinator(FindCoordinatorRequest.CoordinatorType.TRANSACTION);
        }
        caller.afterPause(() -> createTopics(then));
    }

    public void createTopic(String name) {
        var topic = new CreateTopicsRequestData.CreatableTopic()
                .setName(name)
                .setNumPartitions(Load.PARTITIONS.size())
                .setReplicationFactor((short) Layout.REPLICAS);
        topic.configs()
                .add(new CreateTopicsRequestData.CreatableTopicConfig()
                        .setName("segment.ms")
                        .setValue(SEGMENT_MS));
        var request = new CreateTopicsRequestData().setTimeoutMs(Caller.TIMEOUT_MS);
        request.topics().add(topic);
        send(caller.anyNode(), new CreateTopicsRequest.Builder(request));
    }

    public void deleteTopic(String name) {
        send(
                caller.anyNode(),
                new DeleteTopicsRequest.Builder(new DeleteTopicsRequestData()
                        .setTimeoutMs(Caller.TIMEOUT_MS)
                        .setTopicNames(List.of(name))));
    }

    private void findCoordinator(FindCoordinatorRequest.CoordinatorType type) {
        send(
                caller.anyNode(),
                new FindCoordinatorRequest.Builder(
                        new FindCoordinatorRequestData().setKeyType(type.id()).setCoordinatorKeys(List.of("any"))));
    }

    public void reassign(TopicPartition partition, List<Integer> replicas) {
        var target = new AlterPartitionReassignmentsRequestData.ReassignablePartition()
                .setPartitionIndex(partition.partition())
                .setReplicas(replicas);
        var topic = new AlterPartitionReassignmentsRequestData.ReassignableTopic()
                .setName(partition.topic())
                .setPartitions(List.of(target));
        send(
                caller.anyNode(),
                new AlterPartitionReassignmentsRequest.Builder(new AlterPartitionReassignmentsRequestData()
                        .setTimeoutMs(Caller.TIMEOUT_MS)
                        .setTopics(List.of(topic))));
    }

    public void electPreferredLeaders() {
        send(caller.anyNode(), new ElectLeadersRequest.Builder(ElectionType.PREFERRED, Load.ALL, Caller.TIMEOUT_MS));
    }

    void deleteRecords(TopicPartition partition, long beforeOffset) {
        int leader = world.latestImage().leaderOf(partition.topic(), partition.partition());
        var range = new DeleteRecordsRequestData.DeleteRecordsPartition()
                .setPartitionIndex(partition.partition())
                .setOffset(beforeOffset);
        var topic = new DeleteRecordsRequestData.DeleteRecordsTopic()
                .setName(partition.topic())
                .setPartitions(List.of(range));
        send(
                leader < 0 ? caller.anyNode() : leader,
                new DeleteRecordsRequest.Builder(new DeleteRecordsRequestData()
                        .setTimeoutMs(Caller.TIMEOUT_MS)
                        .setTopics(List.of(topic))));
    }

    private void send(int node, AbstractRequest.Builder<?> request) {
        caller.send(node, request, response -> {}, error -> {});
    }
}
