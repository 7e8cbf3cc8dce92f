package dev.millrace.connect.arrival;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a job or sink has processed all input that it had at the first look, while further records keep coming. One thread.
 *
 * <p>The first look takes the ends of the input as the goal. A job may write its results to a topic that it reads too, such as a repartition
 * topic, and a record may pass each of those in turn. So for each such topic, the ends are taken again when the last goal is reached.
 */
public final class Arrival {
    private final Predicate<String> isIntermediate;
    private final Backlog.Probe probe;
    private final Set<String> seenTopics = new HashSet<>();
    private @Nullable Map<TopicPartition, Long> goal;
    private long goalsReached;

    /** @param isIntermediate selects the topics that the job both writes and reads */
    public Arrival(Predicate<String> isIntermediate, Backlog.Probe probe) {
        this.isIntermediate = isIntermediate;
        this.probe = probe;
    }

    /**
     * Returns the topics of the group for the next look; none while it has no assignment. They include those of earlier looks, since a task that moves to
     * another member belongs to no member for one generation.
     *
     * @param assigned the topics that the group's members have now
     * @param existing lists the topics of the cluster
     */
    public Set<String> topics(Set<String> assigned, Supplier<? extends Set<String>> existing) {
        if (assigned.isEmpty()) {
            return assigned;
        }
        if (!assigned.containsAll(seenTopics)) {
            seenTopics.retainAll(existing.get());
        }
        seenTopics.addAll(assigned);
        return Set.copyOf(seenTopics);
    }

    /** Takes a look at the present backlog, which must have all partitions of the group. Returns whether all has arrived. */
    public boolean isComplete(Backlog now) {
        if (goal == null || !isWithin(goal, now.ends())) {
            goal = now.ends();
            goalsReached = 0;
        }
        long intermediateTopics = now.ends().keySet().stream()
                .map(TopicPartition::topic)
                .distinct()
                .filter(isIntermediate)
                .count();
        while (goalsReached <= intermediateTopics && now.isEmptyBefore(goal, probe)) {
            // Unchanged ends show that no record is on its way.
            goalsReached = goal.equals(now.ends()) ? intermediateTopics + 1 : goalsReached + 1;
            goal = now.ends();
        }
        return goalsReached > intermediateTopics;
    }

    /** Returns false if a topic of the goal is deleted, created again, or not read any more. */
    private static boolean isWithin(Map<TopicPartition, Long> goal, Map<TopicPartition, Long> ends) {
        return goal.entrySet().stream().allMatch(end -> end.getValue() <= ends.getOrDefault(end.getKey(), -1L));
    }
}
