package dev.millrace.cli.cluster;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Combines the answers of a cluster into its status. A broker that does not answer counts as neither leader nor in sync,
 * because the metadata stays unchanged without a quorum.
 *
 * @param answering the process.roles of the brokers that have answered
 */
record ClusterView(
        String clusterId,
        Collection<Node> brokers,
        Map<Integer, String> answering,
        Map<Integer, Voter> voters,
        @Nullable Integer activeController,
        Collection<TopicPartitionInfo> partitions) {

    record Voter(String address, boolean fetching) {}

    StatusReport status() {
        Map<Integer, StatusReport.Member> members = new TreeMap<>();
        voters.forEach((id, voter) -> members.put(
                id,
                new StatusReport.Member(
                        id, voter.address(), null, List.of("controller"), voter.fetching() ? "up" : "down", 0, 0, 0)));
        // Clusters before Apache Kafka 4.0 name a fenced broker only as a replica.
        Map<Integer, Node> known = new HashMap<>();
        partitions.forEach(partition -> partition.replicas().forEach(replica -> known.put(replica.id(), replica)));
        brokers.forEach(broker -> known.put(broker.id(), broker));
        known.forEach((id, broker) -> members.put(id, member(broker)));
        return new StatusReport(
                clusterId,
                activeController,
                List.copyOf(members.values()),
                partitions.size(),
                count(partition ->
                        partition.replicas().stream().anyMatch(replica -> !isInSync(partition, replica.id()))),
                count(partition -> partition.replicas().stream().noneMatch(replica -> leads(partition, replica.id()))));
    }

    private StatusReport.Member member(Node broker) {
        int id = broker.id();
        boolean controller =
                voters.containsKey(id) || answering.getOrDefault(id, "").contains("controller");
        return new StatusReport.Member(
                id,
                broker.isEmpty() ? "" : Utils.formatAddress(broker.host(), broker.port()),
                broker.rack(),
                controller ? List.of("broker", "controller") : List.of("broker"),
                answering.containsKey(id) ? "up" : "down",
                count(partition -> leads(partition, id)),
                count(partition -> contains(partition.replicas(), id)),
                count(partition -> contains(partition.replicas(), id) && !isInSync(partition, id)));
    }

    private boolean leads(TopicPartitionInfo partition, int id) {
        return answering.containsKey(id)
                && partition.leader() != null
                && partition.leader().id() == id;
    }

    private boolean isInSync(TopicPartitionInfo partition, int id) {
        return answering.containsKey(id) && contains(partition.isr(), id);
    }

    private static boolean contains(List<Node> nodes, int id) {
        return nodes.stream().anyMatch(node -> node.id() == id);
    }

    private long count(Predicate<TopicPartitionInfo> condition) {
        return partitions.stream().filter(condition).count();
    }
}
