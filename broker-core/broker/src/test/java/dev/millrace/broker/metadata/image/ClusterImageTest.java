package dev.millrace.broker.metadata.image;

import static dev.millrace.broker.metadata.image.ClusterSamples.id;
import static dev.millrace.broker.metadata.image.ClusterSamples.onBroker1;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;

class ClusterImageTest {

    private ClusterImage image = ClusterImage.empty("cluster");

    private ImageChange apply(MetadataEvent... events) {
        ImageBuilder builder = new ImageBuilder(image);
        for (MetadataEvent event : events) {
            builder.apply(event);
        }
        ImageChange change = builder.build(image.version() + 1);
        image = change.after();
        return change;
    }

    private static MetadataEvent created(String name, Uuid id) {
        return new MetadataEvent.TopicCreated(name, id);
    }

    private static MetadataEvent added(Uuid id, int partition) {
        return new MetadataEvent.PartitionAdded(id, onBroker1(partition, 0));
    }

    @Test
    void finds_a_topic_by_name_and_by_id() {
        apply(created("orders", id(1)), added(id(1), 0));

        assertThat(image.topic("orders")).isSameAs(image.topic(id(1)));
    }

    @Test
    void counts_an_unclean_election_once() {
        var recovering = new PartitionImage.Recovery(List.of(), List.of(), true);
        var elected = new MetadataEvent.PartitionChanged(
                id(1), new PartitionImage(0, 2, 1, 1, List.of(1, 2), List.of(2), List.of(), recovering));
        apply(created("orders", id(1)), added(id(1), 0));

        assertThat(apply(elected).uncleanElections()).isEqualTo(1);
        assertThat(apply(added(id(1), 1)).uncleanElections()).isZero();
    }

    @Test
    void is_immutable() {
        apply(created("orders", id(1)), added(id(1), 0));
        ClusterImage before = image;

        apply(added(id(1), 1), new MetadataEvent.ConfigChanged(ClusterSamples.topic("orders"), "segment.ms", "1"));

        TopicImage topic = before.topic("orders");
        assertThat(topic).isNotNull();
        assertThat(topic.partitions()).hasSize(1);
        assertThat(topic.configs()).isEmpty();
    }

    @Test
    void shares_unchanged_parts_with_the_previous_image() {
        apply(created("orders", id(1)), added(id(1), 0));
        TopicImage orders = image.topic("orders");

        apply(created("users", id(2)), added(id(2), 0));

        assertThat(image.topic("orders")).isSameAs(orders);
    }

    @Test
    void lists_the_topics_that_an_entry_changed() {
        apply(created("orders", id(1)), created("users", id(2)), created("old", id(3)));

        ImageChange change = apply(
                added(id(1), 0),
                new MetadataEvent.TopicDeleted(id(3)),
                created("new", id(4)),
                new MetadataEvent.ProducerIdsAllocated(1, 1000));

        assertThat(change.changedTopics()).isEqualTo(Set.of(id(1), id(3), id(4)));
    }

    @Test
    void omits_a_topic_that_one_entry_creates_and_deletes() {
        ImageChange change = apply(created("orders", id(1)), added(id(1), 0), new MetadataEvent.TopicDeleted(id(1)));

        assertThat(image.topics()).isEmpty();
        assertThat(change.changedTopics()).isEmpty();
    }

    @Test
    void keeps_the_new_topic_when_one_entry_deletes_and_recreates_it() {
        apply(created("orders", id(1)), added(id(1), 0));

        apply(
                new MetadataEvent.TopicDeleted(id(1)),
                created("orders", id(2)),
                added(id(2), 0),
                new MetadataEvent.ConfigChanged(ClusterSamples.topic("orders"), "segment.ms", "1"));

        TopicImage topic = image.topic("orders");
        assertThat(topic).isNotNull();
        assertThat(topic.id()).isEqualTo(id(2));
        assertThat(topic.configs()).containsEntry("segment.ms", "1");
        assertThat(image.topic(id(1))).isNull();
    }

    @Test
    void ignores_events_about_unknown_topics() {
        apply(
                added(id(9), 0),
                new MetadataEvent.PartitionChanged(id(9), onBroker1(0, 1)),
                new MetadataEvent.TopicDeleted(id(9)),
                new MetadataEvent.ConfigChanged(ClusterSamples.topic("nothing"), "segment.ms", "1"));

        assertThat(image.topics()).isEmpty();
        assertThat(image.version()).isEqualTo(1);
    }

    @Test
    void replaces_the_registration_of_a_restarted_broker() {
        apply(ClusterSamples.broker(1, null));
        apply(ClusterSamples.broker(1, "rack"));

        assertThat(image.brokers()).extracting(BrokerImage::rack).containsExactly("rack");
    }

    @Test
    void has_the_configs_of_brokers() {
        ConfigResource all = new ConfigResource(ConfigResource.Type.BROKER, "");
        apply(new MetadataEvent.ConfigChanged(all, "log.segment.bytes", "1048576"));
        assertThat(image.configs(all)).containsEntry("log.segment.bytes", "1048576");

        ImageChange change = apply(new MetadataEvent.ConfigChanged(all, "log.segment.bytes", null));

        assertThat(change.brokerConfigsChanged()).isTrue();
        assertThat(image.configs(all)).isEmpty();
    }

    @Test
    void is_the_same_whether_events_are_in_one_entry_or_in_many() {
        List<MetadataEvent> events = List.of(
                created("orders", id(1)),
                added(id(1), 0),
                added(id(1), 1),
                new MetadataEvent.ConfigChanged(ClusterSamples.topic("orders"), "segment.ms", "1"),
                new MetadataEvent.PartitionChanged(id(1), onBroker1(1, 5)));

        for (MetadataEvent event : events) {
            apply(event);
        }
        TopicImage oneByOne = image.topic("orders");
        image = ClusterImage.empty("cluster");
        apply(events.toArray(new MetadataEvent[0]));

        assertThat(image.topic("orders")).isEqualTo(oneByOne);
    }
}
