package dev.millrace.broker.metadata.controller;

import dev.millrace.broker.metadata.image.PartitionImage;
import dev.millrace.broker.metadata.image.TopicImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Counts the leaders and replicas on each broker, so that new partitions go to the brokers with the fewest. */
public final class ReplicaCounts {

    private final Map<Integer, Integer> leaders = new HashMap<>();
    private final Map<Integer, Integer> replicas = new HashMap<>();

    public ReplicaCounts() {}

    /** Copies the counts, for planning. */
    ReplicaCounts(ReplicaCounts other) {
        leaders.putAll(other.leaders);
        replicas.putAll(other.replicas);
    }

    void add(TopicImage topic) {
        topic.partitions().forEach(partition -> add(partition, 1));
    }

    /** Counts the change of a topic; null stands for one that does not exist. */
    public void replace(@Nullable TopicImage before, @Nullable TopicImage after) {
        if (before != null) {
            before.partitions().forEach(partition -> add(partition, -1));
        }
        if (after != null) {
            add(after);
        }
    }

    void clear() {
        leaders.clear();
        replicas.clear();
    }

    private void add(PartitionImage partition, int sign) {
        // Counts the preferred leader: the current one is temporary.
        leaders.merge(partition.replicas().get(0), sign, Integer::sum);
        for (int broker : partition.replicas()) {
            replicas.merge(broker, sign, Integer::sum);
        }
    }

    int partitions() {
        return leaders.values().stream().mapToInt(Integer::intValue).sum();
    }

    int leaders(int broker) {
        return leaders.getOrDefault(broker, 0);
    }

    int replicas(int broker) {
        return replicas.getOrDefault(broker, 0);
    }

    void onPlaced(List<Integer> brokers) {
        leaders.merge(brokers.get(0), 1, Integer::sum);
        for (int broker : brokers) {
            replicas.merge(broker, 1, Integer::sum);
        }
    }
}
