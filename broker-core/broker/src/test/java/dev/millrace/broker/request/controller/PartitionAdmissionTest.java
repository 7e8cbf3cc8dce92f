package dev.millrace.broker.request.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.metadata.controller.ControllerSettings;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.ClusterSamples;
import dev.millrace.broker.metadata.image.ImageBuilder;
import dev.millrace.broker.metadata.image.ImageChange;
import dev.millrace.broker.metadata.image.MetadataEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.junit.jupiter.api.BeforeEach;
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
        List<MetadataEvent> events =
                new ArrayList<>(List.of(new MetadataEvent.TopicCreated(name, ClusterSamples.id(1))));
        for (int i = 0; i < partitions; i++) {
            events.add(new MetadataEvent.PartitionAdded(ClusterSamples.id(1), ClusterSamples.onBroker1(i, 0)));
        }
        publish(events);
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
}
