package dev.millrace.broker.request.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.metadata.controller.ControllerSettings;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.ClusterSamples;
import dev.millrace.broker.metadata.image.ImageBuilder;
import dev.millrace.broker.metadata.image.ImageChange;
import dev.millrace.broker.metadata.image.MetadataEvent;
import dev.millrace.broker.metadata.image.PartitionImage;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Broker 1 has room for 193 replicas. Broker 2 has registered no heap. */
class PartitionAdmissionTest {

    private final PartitionAdmission admission = new PartitionAdmission(
            9,
            "cluster",
            ControllerSettings.DEFAULT,
            broker -> broker == 1 ? OptionalLong.of(2 << 20) : OptionalLong.empty());

    private ClusterImage image = ClusterImage.empty("cluster");

    @BeforeEach
    void register_the_brokers() {
        publish(List.of(ClusterSamples.broker(1, null), ClusterSamples.broker(2, null)));
    }

    private void publish(List<MetadataEvent> events) {
        ImageBuilder builder = new ImageBuilder(image);
        events.forEach(builder::apply);
        ImageChange change = builder.build(image.version() + 1);
        image = change.after();
        admission.onChange(change);
    }

    private void publishOnBroker1(String name, int partitions) {
        publishOn(1, name, partitions);
    }

    private void publishOn(int broker, String name, int partitions) {
        Uuid id = ClusterSamples.id(broker);
        List<MetadataEvent> events = new ArrayList<>(List.of(new MetadataEvent.TopicCreated(name, id)));
        for (int i = 0; i < partitions; i++) {
            events.add(new MetadataEvent.PartitionAdded(
                    id, new PartitionImage(i, broker, 0, 0, List.of(broker), List.of(broker))));
        }
        publish(events);
    }

    /** @param replicas null cancels the reassignments */
    private PartitionAdmission.Verdict move(String name, List<Integer> replicas, int... partitions) {
        ReassignableTopic topic = new ReassignableTopic().setName(name);
        for (int partition : partitions) {
            topic.partitions()
                    .add(new ReassignablePartition()
                            .setPartitionIndex(partition)
                            .setReplicas(replicas));
        }
        return admission.admitMoves(List.of(topic));
    }

    private PartitionAdmission.Verdict admit(String name, int partitions, int factor) {
        return admission.admitTopics(List.of(
                new CreatableTopic().setName(name).setNumPartitions(partitions).setReplicationFactor((short) factor)));
    }

    private PartitionAdmission.Verdict admitOn(int broker, int partitions) {
        CreatableTopic topic = new CreatableTopic().setName("t").setNumPartitions(-1);
        for (int i = 0; i < partitions; i++) {
            topic.assignments()
                    .add(new CreatableReplicaAssignment().setPartitionIndex(i).setBrokerIds(List.of(broker)));
        }
        return admission.admitTopics(List.of(topic));
    }

    @Test
    void counts_each_brokers_share_of_the_replicas() {
        assertThat(admit("t", 194, 2).refused.get("t")).contains("node 1 holds 0", "room for 193 more");
        assertThat(admit("t", 194, 1).refused).isEmpty();
    }

    @Test
    void counts_assigned_replicas_and_the_metadata_of_other_brokers_partitions() {
        assertThat(admitOn(1, 194).refused).containsOnlyKeys("t");
        assertThat(admitOn(2, 194).refused).isEmpty();
        assertThat(admitOn(2, 1000).refused.get("t")).contains("node 1");
    }

    @Test
    void a_request_in_flight_keeps_its_room_until_it_is_released() {
        PartitionAdmission.Verdict first = admit("a", 100, 2);

        assertThat(admit("b", 100, 2).refused).containsOnlyKeys("b");
        admission.release(first);
        assertThat(admit("b", 100, 2).refused).isEmpty();
    }

    @Test
    void counts_a_topic_once_however_many_requests_and_images_have_it() {
        admit("a", 100, 2);
        assertThat(admit("a", 100, 2).refused).isEmpty();
        assertThat(admit("b", 90, 2).refused).isEmpty();

        publishOnBroker1("a", 100);

        assertThat(admit("c", 3, 2).refused).isEmpty();
        assertThat(admit("d", 1, 2).refused).containsOnlyKeys("d");
    }

    @Test
    void a_full_cluster_refuses_partitions_and_leaves_other_errors_to_the_controller() {
        publishOnBroker1("a", 200);

        assertThat(admission.admitPartitions(List.of(new CreatePartitionsTopic()
                                .setName("a")
                                .setCount(201)
                                .setAssignments(null)))
                        .refused)
                .containsOnlyKeys("a");
        assertThat(admit("a", 1, 1).refused).isEmpty();
        assertThat(admit("negative", -5, 1).refused).isEmpty();
        assertThat(admit("__transaction_state", 50, 2).refused).isEmpty();
    }

    @Nested
    class WithRoomForTwoMoreReplicas {
        @BeforeEach
        void fill_broker_1() {
            publishOn(1, "a", 190);
            publishOn(2, "b", 5);
        }

        @Test
        void refuses_the_moves_beyond_the_room() {
            var refused = move("b", List.of(1), 0, 1, 2).refusedMoves;

            assertThat(refused).containsOnlyKeys(new TopicPartition("b", 2));
            assertThat(refused.get(new TopicPartition("b", 2))).contains("Partition b-2", "node 1 holds 192");
        }

        @Test
        void moves_in_flight_keep_their_room_until_they_are_released() {
            PartitionAdmission.Verdict first = move("b", List.of(2, 1), 0, 1);

            assertThat(move("b", List.of(1), 2).refusedMoves).hasSize(1);
            assertThat(admitOn(1, 1).refused).hasSize(1);
            admission.release(first);
            assertThat(move("b", List.of(1), 2).refusedMoves).isEmpty();
        }

        @Test
        void admits_moves_that_need_no_room_and_leaves_errors_to_the_controller() {
            assertThat(move("a", List.of(2, 1), 0, 1, 2).refusedMoves).isEmpty();
            assertThat(move("b", null, 0, 1, 2).refusedMoves).isEmpty();
            assertThat(move("b", List.of(1), -1, 5, 6).refusedMoves).isEmpty();
            assertThat(move("unknown", List.of(1), 0, 1, 2).refusedMoves).isEmpty();
        }
    }
}
