package dev.millrace.connect.task;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.Configurable;
import org.jspecify.annotations.Nullable;

/**
 * Assigns by ranges, but gives all partitions to one task while any task asks for that. It keeps the name of Kafka's assignor, so that workers
 * of earlier releases can be in the same group. Task's thread only.
 */
public final class SoleTaskAssignor extends RangeAssignor implements Configurable {
    /** The consumer's setting whose value is the task's {@link Wish}. */
    public static final String WISH = "millrace.sole.task";

    /** The state that a task shares with its assignor. */
    public static final class Wish {
        boolean isWanted;

        /** Whether the last join has asked for one task; null in a consumer without this assignor. */
        @Nullable
        Boolean wasSent;

        boolean isGranted;

        public Wish(int tasks) {
            this.isGranted = tasks == 1;
        }
    }

    private Wish wish = new Wish(1);

    @Override
    public void configure(Map<String, ?> settings) {
        wish = (Wish) Objects.requireNonNull(settings.get(WISH));
    }

    @Override
    public @Nullable ByteBuffer subscriptionUserData(Set<String> topics) {
        wish.wasSent = wish.isWanted;
        return wish.isWanted ? ByteBuffer.allocate(1) : null;
    }

    @Override
    public GroupAssignment assign(Cluster cluster, GroupSubscription group) {
        Map<String, Subscription> members = group.groupSubscription();
        var sole = members.entrySet().stream()
                .filter(member -> member.getValue().userData() != null)
                .min(Map.Entry.comparingByKey());
        if (sole.isEmpty()) {
            return super.assign(cluster, group);
        }
        Map<String, Assignment> assignments = new HashMap<>();
        members.keySet().forEach(member -> assignments.put(member, new Assignment(List.of())));
        super.assign(cluster, new GroupSubscription(Map.ofEntries(sole.get())))
                .groupAssignment()
                .forEach((member, all) ->
                        assignments.put(member, new Assignment(all.partitions(), ByteBuffer.allocate(1))));
        return new GroupAssignment(assignments);
    }

    @Override
    public void onAssignment(Assignment assignment, ConsumerGroupMetadata group) {
        wish.isGranted = assignment.userData() != null;
        wish.isWanted &= !assignment.partitions().isEmpty();
    }
}
