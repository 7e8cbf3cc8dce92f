package dev.millrace.streams.runtime.group;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.plan.StateAffinity;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.plan.TaskPlacement;
import dev.millrace.streams.plan.TopicLayout;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Assigns tasks through the consumer group: all input partitions of a task go to one member. Cooperative (KIP-429): a task
 * that moves is first revoked from its owner, which commits it and rejoins, and assigned to the new owner in the next
 * round. All other tasks keep running.
 */
public final class TaskAssignor implements ConsumerPartitionAssignor, Configurable {

    public static final String TOPICS_CONFIG = "millrace.streams.topics";
    public static final String GROUP_CONFIG = "millrace.streams.group";
    public static final String MEMBERSHIP_CONFIG = "millrace.streams.membership";

    private @Nullable TopicLayout topics;
    private GroupView group = new GroupView("");
    private Membership membership = new Membership(Map::of, () -> 0);

    @Override
    public void configure(Map<String, ?> configs) {
        topics = (TopicLayout) configs.get(TOPICS_CONFIG);
        if (configs.get(GROUP_CONFIG) instanceof GroupView shared) {
            group = shared;
        }
        if (configs.get(MEMBERSHIP_CONFIG) instanceof Membership own) {
            membership = own;
        }
    }

    @Override
    public ByteBuffer subscriptionUserData(Set<String> subscribed) {
        String shared = group.subscriptionLines();
        var readers = new TreeMap<String, @Nullable Integer>();
        subscribed.forEach(topic -> readers.put(topic, requireNonNull(topics).subTopologyOf(topic)));
        return StandardCharsets.UTF_8.encode(shared + membership.subscriptionLines(shared + readers));
    }

    @Override
    public void onAssignment(Assignment assignment, ConsumerGroupMetadata metadata) {
        if (membership.onAssignment(assignment.userData())) {
            group.onAssignment(assignment.userData());
        }
    }

    @Override
    public String name() {
        return "millrace-streams";
    }

    @Override
    public List<RebalanceProtocol> supportedProtocols() {
        return List.of(RebalanceProtocol.COOPERATIVE, RebalanceProtocol.EAGER);
    }

    @Override
    public GroupAssignment assign(Cluster cluster, GroupSubscription groupSubscription) {
        Map<TaskId, List<TopicPartition>> inputs = inputs(cluster);
        var taskOf = new HashMap<TopicPartition, TaskId>();
        inputs.forEach((task, partitions) -> partitions.forEach(partition -> taskOf.put(partition, task)));

        Map<String, Subscription> members = groupSubscription.groupSubscription();
        Map<TaskId, String> owners = owners(members, taskOf);
        var owned = new HashMap<String, Set<TaskId>>();
        members.keySet().forEach(member -> owned.put(member, new HashSet<>()));
        owners.forEach((task, member) ->
                owned.computeIfAbsent(member, none -> new HashSet<>()).add(task));

        var assignment = new HashMap<String, Assignment>();
        var localState = new HashMap<String, Map<TaskId, Long>>();
        members.forEach(
                (member, subscription) -> localState.put(member, Membership.localState(subscription.userData())));
        Map<String, Set<TaskId>> even = TaskPlacement.of(inputs.keySet(), owned);
        StateAffinity.improve(even, owners.keySet(), localState).forEach((member, tasks) -> {
            var partitions = new ArrayList<TopicPartition>();
            for (TaskId task : tasks) {
                String owner = owners.get(task);
                if (owner == null || owner.equals(member)) {
                    partitions.addAll(inputs.getOrDefault(task, List.of()));
                }
            }
            assignment.put(member, new Assignment(partitions));
        });
        var view = new StringBuilder();
        assignment.forEach((member, assigned) -> view.append(
                GroupView.assignmentLines(requireNonNull(members.get(member)).userData(), assigned.partitions())));

        assignment.replaceAll((member, assigned) -> new Assignment(
                assigned.partitions(),
                StandardCharsets.UTF_8.encode(view
                        + Membership.echo(requireNonNull(members.get(member)).userData()))));
        return new GroupAssignment(assignment);
    }

    /**
     * Returns the owner of each task. If two members claim a task, the one with the newer generation is right: the other
     * has missed a rebalance.
     */
    private static Map<TaskId, String> owners(Map<String, Subscription> members, Map<TopicPartition, TaskId> taskOf) {
        var owners = new HashMap<TaskId, String>();
        var generations = new HashMap<TaskId, Integer>();
        new TreeMap<>(members).forEach((member, subscription) -> {
            int generation = subscription.generationId().orElse(-1);
            for (TopicPartition partition : subscription.ownedPartitions()) {
                TaskId task = taskOf.get(partition);
                if (task != null && generation > generations.getOrDefault(task, -2)) {
                    owners.put(task, member);
                    generations.put(task, generation);
                }
            }
        });
        return owners;
    }

    private Map<TaskId, List<TopicPartition>> inputs(Cluster cluster) {
        TopicLayout known = topics;
        if (known == null) {
            throw new IllegalStateException("The assignor was not configured with " + TOPICS_CONFIG);
        }
        var inputs = new TreeMap<TaskId, List<TopicPartition>>();
        for (String topic : new TreeSet<>(cluster.topics())) {
            Integer sub = known.subTopologyOf(topic);
            for (int partition = 0;
                    sub != null && partition < cluster.partitionsForTopic(topic).size();
                    partition++) {
                inputs.computeIfAbsent(new TaskId(sub, partition), none -> new ArrayList<>())
                        .add(new TopicPartition(topic, partition));
            }
        }
        return inputs;
    }
}
