package dev.millrace.cli.cluster;

import dev.millrace.server.UserError;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Decides the replicas of all partitions. The aims, in order: a partition spans the racks, a topic spreads evenly, and
 * brokers have equal totals. A replica moves only if that serves an aim. Pure.
 */
final class RebalancePlan {

    private final Map<Integer, String> racks;
    private final Map<TopicPartition, List<Integer>> current;
    private final Map<TopicPartition, List<Integer>> planned =
            new TreeMap<>(Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition));
    private final BrokerCounts replicaCounts = new BrokerCounts();
    private final BrokerCounts leaderCounts = new BrokerCounts();

    private RebalancePlan(Map<TopicPartition, List<Integer>> current, Map<Integer, String> racks) {
        this.current = current;
        this.racks = new TreeMap<>(racks);
    }

    /**
     * Returns the replicas of each partition, the preferred leader first.
     *
     * @param racks the rack of each broker that may have replicas; the empty string for none
     * @param factor null to keep each partition's number of replicas
     */
    static Map<TopicPartition, List<Integer>> of(
            Map<TopicPartition, List<Integer>> current, Map<Integer, String> racks, @Nullable Integer factor) {
        return new RebalancePlan(current, racks).decide(factor);
    }

    private Map<TopicPartition, List<Integer>> decide(@Nullable Integer factor) {
        current.forEach((partition, replicas) -> {
            List<Integer> kept = new ArrayList<>(replicas);
            kept.retainAll(racks.keySet());
            kept.forEach(broker -> replicaCounts.add(partition.topic(), broker, 1));
            planned.put(partition, kept);
        });
        planned.forEach((partition, replicas) -> resize(
                partition.topic(), replicas, factor == null ? before(partition).size() : factor));
        // New replicas go first: another place for them costs no further copy.
        untilStable((partition, replicas) -> moveReplica(partition.topic(), replicas, before(partition)));
        untilStable((partition, replicas) -> moveReplica(partition.topic(), replicas, List.of()));
        planned.forEach((partition, replicas) -> leaderCounts.add(partition.topic(), replicas.get(0), 1));
        untilStable((partition, replicas) -> moveLeader(partition.topic(), replicas));
        return planned;
    }

    private List<Integer> before(TopicPartition partition) {
        return Objects.requireNonNull(current.get(partition));
    }

    private void resize(String topic, List<Integer> replicas, int size) {
        if (size > racks.size()) {
            throw new UserError("topic " + topic + " needs " + size + " brokers, and the plan has " + racks.size()
                    + ": add brokers, or set a lower --replication-factor");
        }
        while (replicas.size() > size) {
            Integer worst = Collections.max(replicas, bestFirst(topic, replicas));
            replicas.remove(/* element */ worst);
            replicaCounts.add(topic, worst, -1);
        }
        while (replicas.size() < size) {
            int best = Collections.min(outside(replicas), bestFirst(topic, replicas));
            replicas.add(best);
            replicaCounts.add(topic, best, 1);
        }
    }

    /** Ends, because each step improves one aim and harms no earlier one. */
    private void untilStable(BiPredicate<TopicPartition, List<Integer>> step) {
        boolean changed = true;
        while (changed) {
            changed = false;
            for (var partition : planned.entrySet()) {
                changed |= step.test(partition.getKey(), partition.getValue());
            }
        }
    }

    private boolean moveReplica(String topic, List<Integer> replicas, List<Integer> fixed) {
        List<Integer> worstFirst = replicas.stream()
                .filter(broker -> !fixed.contains(broker))
                .sorted(bestFirst(topic, replicas).reversed())
                .toList();
        for (int from : worstFirst) {
            List<Integer> others =
                    replicas.stream().filter(broker -> broker != from).toList();
            int to = choose(replicaCounts, topic, from, outside(others), bestFirst(topic, others));
            if (to != from) {
                replicas.set(replicas.indexOf(from), to);
                return true;
            }
        }
        return false;
    }

    private boolean moveLeader(String topic, List<Integer> replicas) {
        int from = replicas.get(0);
        int to = choose(leaderCounts, topic, from, replicas, leaderCounts.fewestFirst(topic));
        Collections.swap(replicas, 0, replicas.indexOf(to));
        return to != from;
    }

    /** Moves one count to the best candidate, and returns that broker. The present one wins a tie. */
    private static int choose(
            BrokerCounts counts, String topic, int present, List<Integer> candidates, Comparator<Integer> order) {
        counts.add(topic, present, -1);
        int best = Collections.min(candidates, order.thenComparing(broker -> broker != present));
        counts.add(topic, best, 1);
        return best;
    }

    private List<Integer> outside(List<Integer> replicas) {
        return racks.keySet().stream()
                .filter(broker -> !replicas.contains(broker))
                .toList();
    }

    private Comparator<Integer> bestFirst(String topic, List<Integer> replicas) {
        return Comparator.<Integer>comparingLong(broker -> replicas.stream()
                        .filter(other -> Objects.equals(racks.get(other), racks.get(broker)))
                        .count())
                .thenComparing(replicaCounts.fewestFirst(topic));
    }
}
