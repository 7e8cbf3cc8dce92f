package dev.millrace.operations.cluster.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Test;

class ClusterViewTest {
    private final List<Node> brokers = List.of(new Node(1, "a", 1), new Node(2, "b", 1));
    private final Map<TopicPartition, TopicPartitionInfo> partitions = Map.of(
            new TopicPartition("t", 0), new TopicPartitionInfo(0, brokers.get(0), brokers, brokers),
            new TopicPartition("t", 1), new TopicPartitionInfo(1, brokers.get(1), brokers, brokers));

    @Test
    void does_not_trust_the_metadata_about_a_silent_broker() {
        var view = new ClusterView("id", brokers, Map.of(1, "broker"), List.of(), partitions);
        assertThat(view.status())
                .extracting(
                        ClusterStatus::activeController,
                        ClusterStatus::partitions,
                        ClusterStatus::underReplicated,
                        ClusterStatus::withoutLeader)
                .containsExactly(null, 2, 2L, 1L);
        assertThat(view.troubled())
                .containsExactly(
                        new TroubledPartition("t", 1, null, List.of(1, 2), List.of(1)),
                        new TroubledPartition("t", 0, 1, List.of(1, 2), List.of(1)));
    }

    @Test
    void lists_controllers_with_and_without_a_broker() {
        var quorum = List.of(
                new QuorumReplica(2, "follower", "b:2", 5L, 0L, 0L), new QuorumReplica(3, "leader", "c:2", 5L, 0L, 0L));
        var status = new ClusterView("id", brokers, Map.of(), quorum, partitions).status();
        assertThat(status.activeController()).isEqualTo(3);
        assertThat(status.nodes())
                .map(node -> String.join(",", node.roles()))
                .containsExactly("broker", "broker,controller", "controller");
    }
}
