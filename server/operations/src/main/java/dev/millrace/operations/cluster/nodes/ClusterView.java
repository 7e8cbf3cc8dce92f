package dev.millrace.operations.cluster.nodes;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.utils.Utils;

/**
 * Combines the answers of a cluster into its status. A broker that does not answer counts as neither leader nor in sync,
 * because the metadata stays unchanged without a quorum.
 *
 * @param answering the process.roles of the brokers that have answered
 * @param quorum empty without an active controller
 */
public record ClusterView(
        String clusterId,
        Collection<Node> brokers,
        Map<Integer, String> answering,
        List<QuorumReplica> quorum,
        Map<TopicPartition, TopicPartitionInfo> partitions) {

    public ClusterView with(Map<TopicPartition, TopicPartitionInfo> described) {
        return new ClusterView(clusterId, brokers, answering, quorum, described);
    }

    public ClusterStatus status() {
        Map<Integer, ClusterStatus.Member> members = new TreeMap<>();
        voters().forEach(voter -> members.put(
                voter.id(),
                new ClusterStatus.Member(
                        voter.id(),
                        voter.address(),
                        null,
                        List.of("controller"),
                        voter.isFetching() ? "up" : "down",
                        0,
                        0,
                        0)));
        // Clusters before Apache Kafka 4.0 name a fenced broker only as a replica.
        Map<Integer, Node> known = new HashMap<>();
        partitions
                .values()
                .forEach(partition -> partition.replicas().forEach(replica -> known.put(replica.id(), replica)));
        brokers.forEach(broker -> known.put(broker.id(), broker));
        known.forEach((id, broker) -> members.put(id, member(broker)));
        return new ClusterStatus(
                clusterId,
                voters().filter(QuorumReplica::leads)
                        .map(QuorumReplica::id)
                        .findFirst()
                        .orElse(null),
                List.copyOf(members.values()),
                partitions.size(),
                count(this::isUnderReplicated),
                count(this::isOffline));
    }

    /** Returns the offline partitions, and then the under-replicated ones. */
    public List<TroubledPartition> troubled() {
        return partitions.entrySet().stream()
                .filter(entry -> isOffline(entry.getValue()) || isUnderReplicated(entry.getValue()))
                .map(entry -> troubled(entry.getKey().topic(), entry.getValue()))
                .sorted(Comparator.comparing((TroubledPartition partition) -> partition.leader() != null)
                        .thenComparing(TroubledPartition::topic)
                        .thenComparingInt(TroubledPartition::partition))
                .toList();
    }

    private TroubledPartition troubled(String topic, TopicPartitionInfo partition) {
        List<Integer> replicas = partition.replicas().stream().map(Node::id).toList();
        return new TroubledPartition(
                topic,
                partition.partition(),
                isOffline(partition) ? null : partition.leader().id(),
                replicas,
                replicas.stream().filter(id -> isInSync(partition, id)).toList());
    }

    private ClusterStatus.Member member(Node broker) {
        int id = broker.id();
        boolean controller = voters().anyMatch(voter -> voter.id() == id)
                || answering.getOrDefault(id, "").contains("controller");
        return new ClusterStatus.Member(
                id,
                broker.isEmpty() ? "" : Utils.formatAddress(broker.host(), broker.port()),
                broker.rack(),
                controller ? List.of("broker", "controller") : List.of("broker"),
                answering.containsKey(id) ? "up" : "down",
                count(partition -> leads(partition, id)),
                count(partition -> contains(partition.replicas(), id)),
                count(partition -> contains(partition.replicas(), id) && !isInSync(partition, id)));
    }

    private Stream<QuorumReplica> voters() {
        return quorum.stream().filter(QuorumReplica::votes);
    }

    private boolean isUnderReplicated(TopicPartitionInfo partition) {
        return partition.replicas().stream().anyMatch(replica -> !isInSync(partition, replica.id()));
    }

    private boolean isOffline(TopicPartitionInfo partition) {
        return partition.replicas().stream().noneMatch(replica -> leads(partition, replica.id()));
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
        return partitions.values().stream().filter(condition).count();
    }
}
