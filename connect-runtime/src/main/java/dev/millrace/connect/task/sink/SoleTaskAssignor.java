package dev.millrace.connect.task.sink;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.TopicPartition;

/**
 * Gives all partitions of a sink to one task while any task asks for that. Otherwise the consumer's usual assignor decides. This assignor goes by the usual one's
 * name, so that workers of earlier releases can be in the same group. Task's thread only.
 */
public final class SoleTaskAssignor implements ConsumerPartitionAssignor, Configurable {
    private static final String WISH = "millrace.sole.task";

    /** The user data of a subscription that asks for all partitions, and of the assignment that has them. */
    private static final ByteBuffer ALL = StandardCharsets.UTF_8.encode("all");

    /** The state that a task shares with its assignor. */
    public static final class Wish {
        /** The class of the usual assignor; empty if the consumer has no {@link SoleTaskAssignor}. */
        String usual = "";

        boolean isWanted;
        boolean isGranted;

        /** Whether asking for all partitions may help: the consumer has this assignor, and did not ask in its last rebalance. */
        boolean canAsk;

        public Wish(int tasks) {
            this.isGranted = tasks == 1;
        }

        /** Puts the assignor in the place of a consumer's first one. */
        public void addTo(Map<String, Object> consumer) {
            String setting = ConsumerConfig.PARTITION_ASSIGNMENT_STRATEGY_CONFIG;
            Object given = consumer.getOrDefault(
                    setting, RangeAssignor.class.getName() + "," + CooperativeStickyAssignor.class.getName());
            String[] assignors = given.toString().split(",");
            usual = assignors[0].strip();
            assignors[0] = SoleTaskAssignor.class.getName();
            consumer.putAll(Map.of(setting, String.join(",", assignors), WISH, this));
        }
    }

    private Wish wish = new Wish(1);
    private ConsumerPartitionAssignor usual = new RangeAssignor();
    private boolean hasAsked;

    @Override
    public void configure(Map<String, ?> settings) {
        wish = (Wish) Objects.requireNonNull(settings.get(WISH));
        usual = ConsumerPartitionAssignor.getAssignorInstances(List.of(wish.usual), new HashMap<>(settings))
                .get(0);
    }

    @Override
    public String name() {
        return usual.name();
    }

    @Override
    public List<RebalanceProtocol> supportedProtocols() {
        return usual.supportedProtocols();
    }

    @Override
    public ByteBuffer subscriptionUserData(Set<String> topics) {
        hasAsked = wish.isWanted;
        return hasAsked ? ALL.duplicate() : usual.subscriptionUserData(topics);
    }

    @Override
    public GroupAssignment assign(Cluster cluster, GroupSubscription group) {
        Map<String, Subscription> members = new TreeMap<>(group.groupSubscription());
        String sole = members.entrySet().stream()
                .filter(member -> ALL.equals(member.getValue().userData()))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(null);
        if (sole == null) {
            return usual.assign(cluster, group);
        }
        Set<TopicPartition> free = Objects.requireNonNull(members.remove(sole)).topics().stream()
                .flatMap(topic -> cluster.partitionsForTopic(topic).stream())
                .map(each -> new TopicPartition(each.topic(), each.partition()))
                .collect(Collectors.toCollection(HashSet::new));
        Map<String, Assignment> assignments = new HashMap<>();
        members.forEach((member, other) -> {
            other.ownedPartitions().forEach(free::remove); // The member revokes them, and rebalances again.
            assignments.put(member, new Assignment(List.of()));
        });
        assignments.put(sole, new Assignment(List.copyOf(free), ALL.duplicate()));
        return new GroupAssignment(assignments);
    }

    @Override
    public void onAssignment(Assignment assignment, ConsumerGroupMetadata group) {
        wish.isGranted = ALL.equals(assignment.userData());
        wish.canAsk = !hasAsked;
        wish.isWanted = hasAsked && !assignment.partitions().isEmpty();
        usual.onAssignment(assignment, group);
    }
}
