package dev.millrace.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Test;

class ClusterViewTest {

    private final List<Node> brokers = List.of(new Node(1, "a", 1), new Node(2, "b", 1));
    private final List<TopicPartitionInfo> partitions = List.of(
            new TopicPartitionInfo(0, brokers.get(0), brokers, brokers),
            new TopicPartitionInfo(1, brokers.get(1), brokers, brokers));

    @Test
    void does_not_trust_the_metadata_about_a_silent_broker() {
        var status = new ClusterView("id", brokers, Map.of(1, "broker"), Map.of(), null, partitions).status();

        assertThat(status.lines())
                .contains(
                        "cluster id: no active controller", "partitions: 2, under-replicated: 2, without a leader: 1");
    }

    @Test
    void lists_controllers_with_and_without_a_broker() {
        var voter = new ClusterView.Voter("c:1", true);

        var status = new ClusterView("id", brokers, Map.of(), Map.of(2, voter, 3, voter), 3, partitions).status();

        assertThat(status.nodes())
                .map(node -> String.join(",", node.roles()))
                .containsExactly("broker", "broker,controller", "controller");
    }
}
