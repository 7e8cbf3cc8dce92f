package dev.millrace.broker.metadata.controller;

import dev.millrace.broker.metadata.image.ClusterImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.PolicyViolationException;

/**
 * Decides whether the heaps of the nodes can hold further partitions. Serves one request, and counts what it has
 * granted. {@code ManyPartitionsBench} measures the sizes.
 */
public final class HeapBudget {
    /** A replica with one segment, its indexes' tails and a producer, without compact object headers. */
    private static final int REPLICA_BYTES = 5_000;

    private static final int TOPIC_BYTES = 1_000;

    /** Each node of a cluster holds the metadata of all partitions, also in the forms of Kafka's classes. */
    private static final int CLUSTER_METADATA_BYTES = 1_500;

    /** The old generation is two thirds of the heap, and must also hold requests, groups and a worker. */
    private static final double SHARE_OF_HEAP = 0.6;

    /**
     * The partitions that a request adds to a topic.
     *
     * @param existing zero for a new topic
     * @param replicas by broker; an average if the controller has yet to place them
     */
    public record Growth(String topic, int existing, int added, Map<Integer, Double> replicas) {
        public static Growth placed(String topic, int existing, List<List<Integer>> assignments) {
            Map<Integer, Double> replicas = new HashMap<>();
            assignments.forEach(brokers -> brokers.forEach(broker -> replicas.merge(broker, 1.0, Double::sum)));
            return new Growth(topic, existing, assignments.size(), replicas);
        }
    }

    private final PartitionLimit limit;
    private final SortedMap<Integer, Long> heapBytes;
    private final int metadataBytes;
    private final Map<Integer, Double> replicas = new HashMap<>();
    private long partitions;
    private long topics;

    private HeapBudget(
            PartitionLimit limit, Map<Integer, Long> heapBytes, int metadataBytes, ReplicaCounts counts, int topics) {
        this.limit = limit;
        this.heapBytes = new TreeMap<>(heapBytes);
        this.metadataBytes = metadataBytes;
        this.partitions = counts.partitions();
        this.topics = topics;
        heapBytes.keySet().forEach(node -> replicas.put(node, (double) counts.replicas(node)));
    }

    static HeapBudget ofStandalone(PartitionLimit limit, ClusterImage image, ReplicaCounts counts) {
        Map<Integer, Long> heapBytes = new HashMap<>();
        image.brokers().forEach(broker -> heapBytes.put(broker.id(), limit.heapBytes()));
        return new HeapBudget(limit, heapBytes, 0, counts, image.topics().size());
    }

    /** @param heapBytes by node; other nodes have no limit */
    public static HeapBudget ofCluster(
            PartitionLimit limit, Map<Integer, Long> heapBytes, ClusterImage image, ReplicaCounts counts) {
        return new HeapBudget(
                limit, heapBytes, CLUSTER_METADATA_BYTES, counts, image.topics().size());
    }

    /** @throws PolicyViolationException if a node can't hold the partitions; they are not counted then */
    public void take(Growth growth) {
        if (growth.existing() > 0 || !limit.exempts(growth.topic())) {
            heapBytes.forEach((node, heap) -> check(growth, node, heap));
        }
        count(growth);
    }

    /** Counts partitions without a check. */
    public void count(Growth growth) {
        growth.replicas().forEach((node, added) -> replicas.merge(node, added, Double::sum));
        partitions += growth.added();
        topics += growth.existing() == 0 ? 1 : 0;
    }

    /**
     * Takes the room for the new replicas of a reassigned partition. Its old replicas stay until the new ones are in sync.
     *
     * @throws PolicyViolationException if a node can't hold its replica; none is counted then
     */
    public void takeReplicas(TopicPartition partition, Set<Integer> nodes) {
        for (int node : nodes) {
            Long heap = heapBytes.get(node);
            if (heap != null && freeBytes(node, heap) < REPLICA_BYTES) {
                throw noRoom("Partition " + partition + " can't get a new replica", node, heap, 0);
            }
        }
        nodes.forEach(this::countReplica);
    }

    /** Counts a replica of an existing partition without a check. */
    public void countReplica(int node) {
        replicas.merge(node, 1.0, Double::sum);
    }

    private void check(Growth growth, int node, long heap) {
        double free = freeBytes(node, heap) - (growth.existing() == 0 ? TOPIC_BYTES : 0);
        double bytesEach = growth.replicas().getOrDefault(node, 0.0) / growth.added() * REPLICA_BYTES + metadataBytes;
        if (bytesEach > 0 && growth.added() * bytesEach > free) {
            String refusal = "Topic " + growth.topic() + " can't get " + growth.added() + " new partition(s)";
            throw noRoom(refusal, node, heap, (long) Math.max(0, free / bytesEach));
        }
    }

    private double freeBytes(int node, long heap) {
        return heap * SHARE_OF_HEAP
                - replicas.getOrDefault(node, 0.0) * REPLICA_BYTES
                - (double) partitions * metadataBytes
                - (double) topics * TOPIC_BYTES;
    }

    private PolicyViolationException noRoom(String refusal, int node, long heap, long room) {
        return new PolicyViolationException(refusal + ": node " + node + " holds "
                + Math.round(replicas.getOrDefault(node, 0.0)) + ", and its heap of " + (heap >> 20)
                + " MB has room for " + room
                + " more. Delete topics, or restart the node with a larger MILLRACE_HEAP.");
    }
}
