package dev.millrace.broker.request.controller;

import dev.millrace.broker.metadata.controller.ControllerSettings;
import dev.millrace.broker.metadata.controller.HeapBudget;
import dev.millrace.broker.metadata.controller.HeapBudget.Growth;
import dev.millrace.broker.metadata.controller.ReplicaCounts;
import dev.millrace.broker.metadata.image.BrokerImage;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.ImageChange;
import dev.millrace.broker.metadata.image.PartitionImage;
import dev.millrace.broker.metadata.image.TopicImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsAssignment;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;

/**
 * Refuses the partitions that a node of the cluster can't hold, before Kafka's controller creates or moves them. Admitted
 * partitions count from then on, so concurrent requests can't share the same room. Invalid requests pass, for the
 * controller to refuse. Any thread.
 */
public final class PartitionAdmission {
    private final int nodeId;
    private final ControllerSettings settings;
    private final IntFunction<OptionalLong> heapOfBroker;
    private final ReplicaCounts counts = new ReplicaCounts();
    private final List<Verdict> inFlight = new ArrayList<>();
    private ClusterImage image;

    /** The decision about one request. */
    static final class Verdict {
        /** The reasons, by topic. */
        final Map<String, String> refused = new LinkedHashMap<>();

        /** The reasons against reassignments. */
        final Map<TopicPartition, String> refusedMoves = new LinkedHashMap<>();

        private final List<Growth> admitted = new ArrayList<>();
        private final Map<TopicPartition, List<Integer>> admittedMoves = new HashMap<>();
    }

    /** @param heapOfBroker in bytes; empty for a broker that has registered none */
    public PartitionAdmission(
            int nodeId, String clusterId, ControllerSettings settings, IntFunction<OptionalLong> heapOfBroker) {
        this.nodeId = nodeId;
        this.settings = settings;
        this.heapOfBroker = heapOfBroker;
        this.image = ClusterImage.empty(clusterId);
    }

    public synchronized void onChange(ImageChange change) {
        image = change.after();
        for (Uuid id : change.changedTopics()) {
            counts.replace(change.before().topic(id), image.topic(id));
        }
    }

    /** Decides on new topics. Call {@link #release} afterwards. */
    synchronized Verdict admitTopics(Collection<CreatableTopic> topics) {
        List<Growth> wanted = new ArrayList<>();
        for (CreatableTopic topic : topics) {
            if (image.topic(topic.name()) != null) {
                continue;
            }
            List<List<Integer>> assigned = topic.assignments().stream()
                    .map(CreatableReplicaAssignment::brokerIds)
                    .toList();
            int partitions = topic.numPartitions() == -1 ? settings.defaultPartitions() : topic.numPartitions();
            int factor =
                    topic.replicationFactor() == -1 ? settings.defaultReplicationFactor() : topic.replicationFactor();
            wanted.add(
                    assigned.isEmpty()
                            ? spread(topic.name(), 0, partitions, factor)
                            : Growth.placed(topic.name(), 0, assigned));
        }
        return admit(wanted);
    }

    /** Decides on further partitions. Call {@link #release} afterwards. */
    synchronized Verdict admitPartitions(Collection<CreatePartitionsTopic> increases) {
        List<Growth> wanted = new ArrayList<>();
        for (CreatePartitionsTopic increase : increases) {
            TopicImage topic = image.topic(increase.name());
            if (topic == null || increase.count() <= topic.partitions().size()) {
                continue;
            }
            int existing = topic.partitions().size();
            int factor = topic.partitions().get(0).replicas().size();
            wanted.add(
                    increase.assignments() == null
                            ? spread(topic.name(), existing, increase.count() - existing, factor)
                            : Growth.placed(
                                    topic.name(),
                                    existing,
                                    increase.assignments().stream()
                                            .map(CreatePartitionsAssignment::brokerIds)
                                            .toList()));
        }
        return admit(wanted);
    }

    /** Decides on reassignments, each alone. Call {@link #release} afterwards. */
    synchronized Verdict admitMoves(Collection<ReassignableTopic> topics) {
        HeapBudget budget = budget(Set.of());
        Verdict verdict = new Verdict();
        for (ReassignableTopic topic : topics) {
            for (ReassignablePartition move : topic.partitions()) {
                TopicPartition partition = new TopicPartition(topic.name(), move.partitionIndex());
                try {
                    // A cancellation names no replicas.
                    if (move.replicas() != null) {
                        budget.takeReplicas(partition, newReplicas(partition, move.replicas()));
                        verdict.admittedMoves.put(partition, move.replicas());
                    }
                } catch (PolicyViolationException full) {
                    verdict.refusedMoves.put(partition, String.valueOf(full.getMessage()));
                }
            }
        }
        inFlight.add(verdict);
        return verdict;
    }

    /** Returns the brokers that the image does not count yet; none for an unknown partition. */
    @SuppressWarnings("MixedMutabilityReturnType")
    private Set<Integer> newReplicas(TopicPartition id, List<Integer> target) {
        TopicImage topic = image.topic(id.topic());
        PartitionImage partition = topic == null ? null : topic.partition(id.partition());
        if (partition == null) {
            return Set.of();
        }
        Set<Integer> brokers = new TreeSet<>(target);
        partition.replicas().forEach(brokers::remove);
        return brokers;
    }

    /** Ends a request, once the image has its result. */
    synchronized void release(Verdict verdict) {
        inFlight.remove(verdict);
    }

    /** Kafka's controller gives each broker about the same share of a topic, whatever its load. */
    private Growth spread(String topic, int existing, int added, int factor) {
        List<Integer> brokers = settings.cordonedLogDirs().uncordonedBrokers(image).stream()
                .filter(broker -> !broker.isFenced())
                .map(BrokerImage::id)
                .toList();
        double share = Math.min(1.0, (double) factor / brokers.size());
        Map<Integer, Double> replicas = new HashMap<>();
        brokers.forEach(broker -> replicas.put(broker, added * share));
        return new Growth(topic, existing, factor > 0 ? added : 0, replicas);
    }

    /** Returns the room that the image and the requests in flight leave, but for the growth of the named topics. */
    private HeapBudget budget(Set<String> names) {
        HeapBudget budget = HeapBudget.ofCluster(settings.partitionLimit(), heaps(), image, counts);
        // Requests for the same topic, as in automatic creation, ask for the same partitions.
        Map<String, Growth> pending = new LinkedHashMap<>();
        inFlight.stream()
                .flatMap(earlier -> earlier.admitted.stream())
                .filter(growth -> !names.contains(growth.topic()) && !isInImage(growth))
                .forEach(growth -> pending.merge(growth.topic(), growth, (a, b) -> a.added() >= b.added() ? a : b));
        pending.values().forEach(budget::count);
        for (Verdict earlier : inFlight) {
            earlier.admittedMoves.forEach(
                    (partition, target) -> newReplicas(partition, target).forEach(budget::countReplica));
        }
        return budget;
    }

    private Verdict admit(List<Growth> wanted) {
        HeapBudget budget = budget(wanted.stream().map(Growth::topic).collect(Collectors.toSet()));
        Verdict verdict = new Verdict();
        for (Growth growth : wanted) {
            try {
                if (growth.added() > 0) {
                    budget.take(growth);
                    verdict.admitted.add(growth);
                }
            } catch (PolicyViolationException full) {
                verdict.refused.put(growth.topic(), String.valueOf(full.getMessage()));
            }
        }
        inFlight.add(verdict);
        return verdict;
    }

    private boolean isInImage(Growth growth) {
        TopicImage topic = image.topic(growth.topic());
        return topic != null && topic.partitions().size() >= growth.existing() + growth.added();
    }

    /** Leaves out stopped brokers: one that is gone for good must not block the cluster. */
    private Map<Integer, Long> heaps() {
        Map<Integer, Long> heaps = new HashMap<>();
        for (BrokerImage broker : image.brokers()) {
            if (!broker.isFenced()) {
                heapOfBroker.apply(broker.id()).ifPresent(bytes -> heaps.put(broker.id(), bytes));
            }
        }
        heaps.put(nodeId, settings.partitionLimit().heapBytes());
        return heaps;
    }
}
