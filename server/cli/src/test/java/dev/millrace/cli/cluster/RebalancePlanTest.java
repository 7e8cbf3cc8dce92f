package dev.millrace.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class RebalancePlanTest {

    private static Map<TopicPartition, List<Integer>> topic(String name, int partitions, Integer... replicas) {
        return IntStream.range(0, partitions)
                .boxed()
                .collect(Collectors.toMap(i -> new TopicPartition(name, i), i -> List.of(replicas)));
    }

    private static Map<Integer, String> brokers(int count) {
        return IntStream.rangeClosed(1, count).boxed().collect(Collectors.toMap(id -> id, id -> ""));
    }

    private static long copies(Map<TopicPartition, List<Integer>> from, Map<TopicPartition, List<Integer>> to) {
        return to.keySet().stream()
                .flatMap(name ->
                        to.get(name).stream().filter(id -> !from.get(name).contains(id)))
                .count();
    }

    @Test
    void spreads_the_replicas_and_leaders_of_a_standalone_node() {
        var plan = RebalancePlan.of(topic("a", 6, 1), brokers(3), 3);

        assertThat(plan.values())
                .allSatisfy(replicas -> assertThat(replicas).containsExactlyInAnyOrder(1, 2, 3))
                .map(replicas -> replicas.get(0))
                .containsExactlyInAnyOrder(1, 1, 2, 2, 3, 3);
    }

    @Test
    void copies_only_the_share_of_a_new_broker() {
        var current = topic("a", 12, 1, 2, 3);

        assertThat(copies(current, RebalancePlan.of(current, brokers(4), null))).isEqualTo(9);
    }

    @Test
    void copies_only_the_replicas_of_a_leaving_broker() {
        var current = RebalancePlan.of(topic("a", 12, 1, 2, 3), brokers(4), null);

        assertThat(copies(current, RebalancePlan.of(current, brokers(3), null))).isEqualTo(9);
    }

    @Test
    void copies_nothing_for_a_lower_factor() {
        var current = topic("a", 9, 1, 2, 3);

        assertThat(copies(current, RebalancePlan.of(current, brokers(3), 2))).isZero();
    }

    @Test
    void prefers_different_racks_to_equal_counts() {
        var plan = RebalancePlan.of(topic("a", 6, 1, 2), Map.of(1, "east", 2, "east", 3, "west"), null);

        assertThat(plan.values()).allMatch(replicas -> replicas.contains(3));
    }

    @Test
    void refuses_more_replicas_than_brokers() {
        assertThatThrownBy(() -> RebalancePlan.of(topic("a", 1, 1, 2, 3), brokers(2), null))
                .hasMessageContaining("topic a needs 3 brokers");
    }

    @Test
    void balances_any_cluster_and_then_changes_nothing() {
        for (int seed = 0; seed < 200; seed++) {
            var random = new Random(seed);
            var brokers = brokers(random.nextInt(3, 8));
            Map<TopicPartition, List<Integer>> current = new HashMap<>();
            for (String name : List.of("a", "b", "c", "d")) {
                current.putAll(topic(
                        name,
                        random.nextInt(1, 9),
                        random.ints(1, 8)
                                .distinct()
                                .limit(random.nextInt(1, 4))
                                .boxed()
                                .toArray(Integer[]::new)));
            }

            var plan = RebalancePlan.of(current, brokers, null);

            var counts = brokers.keySet().stream()
                    .mapToLong(id -> plan.values().stream()
                            .filter(replicas -> replicas.contains(id))
                            .count())
                    .summaryStatistics();
            assertThat(counts.getSum())
                    .as("seed %d", seed)
                    .isEqualTo(current.values().stream().mapToLong(List::size).sum());
            assertThat(counts.getMax() - counts.getMin()).as("seed %d", seed).isLessThan(2);
            assertThat(RebalancePlan.of(plan, brokers, null))
                    .as("seed %d", seed)
                    .isEqualTo(plan);
        }
    }
}
