package dev.millrace.streams.plan;

import dev.millrace.streams.errors.TopologyException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Determines the number of partitions of all topics and, from them, the tasks. Topics whose records are aggregated or joined
 * must have the same number; otherwise equal keys would not meet.
 */
public final class PartitionCounts {

    private final TopologyPlan plan;
    private final Map<String, Integer> counts;

    private PartitionCounts(TopologyPlan plan, Map<String, Integer> counts) {
        this.plan = plan;
        this.counts = counts;
    }

    /**
     * Computes the counts.
     *
     * @param external the partitions of each topic in {@link TopologyPlan#externalSourceTopics}
     * @throws TopologyException if topics that must be co-partitioned are not
     */
    public static PartitionCounts resolve(TopologyPlan plan, Map<String, Integer> external) {
        var resolved = new PartitionCounts(plan, new HashMap<>(external));
        List<Meeting> meetings = resolved.meetings();
        plan.repartitionTopics().values().forEach(topic -> {
            if (topic.partitions() != null) {
                resolved.counts.put(topic.name(), topic.partitions());
            }
        });
        while (resolved.fillIn(meetings) || resolved.breakLoop()) {
            // Each round settles the repartition topics whose upstream was settled in the round before.
        }
        meetings.forEach(resolved::requireEqual);
        return resolved;
    }

    public int of(String topic) {
        @Nullable Integer count = counts.get(topic);
        if (count == null) {
            throw new IllegalStateException("No partition count for " + topic);
        }
        return count;
    }

    public int tasksOf(SubTopology sub) {
        return sub.sourceTopics().stream().mapToInt(this::of).max().orElse(0);
    }

    public Set<TaskId> tasks() {
        var tasks = new TreeSet<TaskId>();
        for (SubTopology sub : plan.subTopologies()) {
            for (int partition = 0; partition < tasksOf(sub); partition++) {
                tasks.add(new TaskId(sub.id(), partition));
            }
        }
        return tasks;
    }

    /** Returns the repartition topics with their numbers of partitions. */
    public Map<String, Integer> repartitionTopics() {
        var result = new LinkedHashMap<String, Integer>();
        plan.repartitionTopics().keySet().forEach(topic -> result.put(topic, of(topic)));
        return result;
    }

    private boolean fillIn(List<Meeting> meetings) {
        boolean changed = false;
        for (String topic : new TreeSet<>(plan.repartitionTopics().keySet())) {
            if (!counts.containsKey(topic)) {
                @Nullable Integer count = countOf(topic, meetings);
                if (count != null) {
                    counts.put(topic, count);
                    changed = true;
                }
            }
        }
        return changed;
    }

    /** Settles a topic whose writers wait for its own count, or for that of a topic further down. It follows their other inputs. */
    private boolean breakLoop() {
        for (SubTopology sub : plan.subTopologies()) {
            OptionalInt widest = sub.sourceTopics().stream()
                    .filter(counts::containsKey)
                    .mapToInt(this::of)
                    .max();
            for (String topic : sub.sinkTopics()) {
                if (widest.isPresent() && plan.repartitionTopics().containsKey(topic) && !counts.containsKey(topic)) {
                    counts.put(topic, widest.getAsInt());
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns the count of a topic that meets this one, else that of the largest topic upstream: for a join, on any of its sides. */
    private @Nullable Integer countOf(String topic, List<Meeting> meetings) {
        Meeting meeting = meetings.stream()
                .filter(each -> each.topics().contains(topic))
                .findAny()
                .orElse(new Meeting(Set.of(topic), false));
        for (String other : meeting.topics()) {
            if (counts.containsKey(other)) {
                return of(other);
            }
        }
        Integer own = widestUpstream(topic);
        return own == null || !meeting.joins()
                ? own
                : meeting.topics().stream()
                        .map(this::widestUpstream)
                        .filter(Objects::nonNull)
                        .reduce(own, Math::max);
    }

    /** Returns the count of the largest input of the sub-topologies that write to the topic; null while one is not settled. */
    private @Nullable Integer widestUpstream(String topic) {
        int widest = 0;
        for (SubTopology sub : plan.subTopologies()) {
            if (sub.sinkTopics().contains(topic)) {
                for (String source : sub.sourceTopics()) {
                    if (!counts.containsKey(source)) {
                        return null;
                    }
                    widest = Math.max(widest, of(source));
                }
            }
        }
        return widest;
    }

    /** Topics that feed a store or a join without a repartition topic between, or that are linked by such topics. */
    private record Meeting(Set<String> topics, boolean joins) {}

    private List<Meeting> meetings() {
        var meetings = new ArrayList<Meeting>();
        for (SubTopology sub : plan.subTopologies()) {
            for (PlanNode node : sub.nodes()) {
                if (node.step().isJoin() || !node.step().stores().isEmpty()) {
                    add(
                            meetings,
                            SubTopology.topicsReadBy(node.lineage()),
                            node.step().isJoin());
                }
            }
        }
        return meetings;
    }

    private static void add(List<Meeting> meetings, Set<String> topics, boolean joins) {
        List<Meeting> linked = meetings.stream()
                .filter(each -> !Collections.disjoint(each.topics(), topics))
                .toList();
        meetings.removeAll(linked);
        linked.forEach(each -> topics.addAll(each.topics()));
        meetings.add(new Meeting(topics, joins || linked.stream().anyMatch(Meeting::joins)));
    }

    private void requireEqual(Meeting meeting) {
        var found = new TreeSet<String>();
        meeting.topics().forEach(topic -> found.add(topic + " has " + of(topic)));
        long distinct = meeting.topics().stream().mapToInt(this::of).distinct().count();
        if (distinct > 1) {
            throw new TopologyException("Topics that are " + (meeting.joins() ? "joined" : "aggregated together")
                    + " must have equally many partitions (" + String.join(", ", found)
                    + "): give them the same number, or call repartition() on one of the streams.");
        }
    }
}
