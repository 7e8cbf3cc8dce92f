package dev.millrace.broker.coordinator.group.assignor;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.Uuid;

/**
 * Computes a uniform assignment for members with different subscriptions. Free partitions go to the member with the
 * fewest. Then partitions move from members with more to members with fewer, until no single move improves the balance.
 * Each move lowers the sum of squares, so the loop ends.
 */
final class UniformHeterogeneousAssignment {

    /** A topic with its subscribers and their partitions. */
    private record SubscribedTopic(Uuid topicId, SortedMap<String, SortedSet<PartitionId>> owned) {}

    private final Map<String, Integer> loads = new TreeMap<>();
    private final Map<String, SortedSet<PartitionId>> before = new HashMap<>();
    private final List<SubscribedTopic> topics = new ArrayList<>();

    UniformHeterogeneousAssignment(List<MemberSubscription> subscribers, Map<Uuid, Integer> partitionCounts) {
        Map<Uuid, SubscribedTopic> byId = new TreeMap<>();
        for (MemberSubscription subscriber : subscribers) {
            loads.put(subscriber.memberId(), 0);
            before.put(subscriber.memberId(), new TreeSet<>(subscriber.current()));
            for (Uuid topicId : subscriber.topicIds()) {
                byId.computeIfAbsent(topicId, id -> new SubscribedTopic(id, new TreeMap<>()))
                        .owned()
                        .put(subscriber.memberId(), new TreeSet<>());
            }
        }
        topics.addAll(byId.values());
        // Topics with few subscribers come first, because they leave the least choice.
        topics.sort(
                Comparator.comparingInt((SubscribedTopic topic) -> topic.owned().size()));
        topics.forEach(topic -> keep(topic, partitionCounts.getOrDefault(topic.topicId(), 0)));
        topics.forEach(topic -> fill(topic, partitionCounts.getOrDefault(topic.topicId(), 0)));
    }

    Map<String, SortedSet<PartitionId>> assign() {
        boolean moved = true;
        while (moved) {
            moved = false;
            for (SubscribedTopic topic : topics) {
                moved |= balance(topic);
            }
        }
        Map<String, SortedSet<PartitionId>> assignment = new HashMap<>();
        loads.keySet().forEach(memberId -> assignment.put(memberId, new TreeSet<>()));
        for (SubscribedTopic topic : topics) {
            topic.owned()
                    .forEach((memberId, partitions) ->
                            Objects.requireNonNull(assignment.get(memberId)).addAll(partitions));
        }
        return assignment;
    }

    private void keep(SubscribedTopic topic, int count) {
        topic.owned().forEach((memberId, partitions) -> {
            for (PartitionId partition : Objects.requireNonNull(before.get(memberId))) {
                if (partition.topicId().equals(topic.topicId()) && partition.partition() < count) {
                    assign(topic, memberId, partition);
                }
            }
        });
    }

    private void fill(SubscribedTopic topic, int count) {
        Set<PartitionId> free = new TreeSet<>();
        for (int i = 0; i < count; i++) {
            free.add(new PartitionId(topic.topicId(), i));
        }
        topic.owned().values().forEach(free::removeAll);
        for (PartitionId partition : free) {
            assign(topic, leastLoaded(topic), partition);
        }
    }

    private boolean balance(SubscribedTopic topic) {
        boolean moved = false;
        while (true) {
            String from = null;
            for (Map.Entry<String, SortedSet<PartitionId>> owner : topic.owned().entrySet()) {
                if (!owner.getValue().isEmpty() && (from == null || load(owner.getKey()) > load(from))) {
                    from = owner.getKey();
                }
            }
            if (from == null) {
                return moved;
            }
            String to = leastLoaded(topic);
            if (load(from) - load(to) <= 1) {
                return moved;
            }
            PartitionId partition = choose(topic, from, to);
            Objects.requireNonNull(topic.owned().get(from)).remove(partition);
            loads.merge(from, -1, Integer::sum);
            assign(topic, to, partition);
            moved = true;
        }
    }

    /**
     * Chooses a partition to move. Prefers one that the receiver had before, or that the sender did not have: such a
     * move costs the clients nothing.
     */
    private PartitionId choose(SubscribedTopic topic, String from, String to) {
        SortedSet<PartitionId> candidates = Objects.requireNonNull(topic.owned().get(from));
        PartitionId foreign = null;
        for (PartitionId candidate : candidates) {
            if (Objects.requireNonNull(before.get(to)).contains(candidate)) {
                return candidate;
            }
            if (!Objects.requireNonNull(before.get(from)).contains(candidate)) {
                foreign = candidate;
            }
        }
        return foreign == null ? candidates.last() : foreign;
    }

    private String leastLoaded(SubscribedTopic topic) {
        String least = topic.owned().firstKey();
        for (String memberId : topic.owned().keySet()) {
            if (load(memberId) < load(least)) {
                least = memberId;
            }
        }
        return least;
    }

    private void assign(SubscribedTopic topic, String memberId, PartitionId partition) {
        Objects.requireNonNull(topic.owned().get(memberId)).add(partition);
        loads.merge(memberId, 1, Integer::sum);
    }

    private int load(String memberId) {
        return Objects.requireNonNull(loads.get(memberId));
    }
}
