package dev.millrace.streams.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.plan.TaskId;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PlacementTest {

    private static SimulatedGroup settled(int withState, int withoutState, int replicas, String... instances) {
        var group = new SimulatedGroup(withState, withoutState, replicas, 2);
        Stream.of(instances).forEach(instance -> group.join(instance, instance, 1));
        group.settle();
        return group;
    }

    @Test
    void a_new_instance_gets_tasks_without_state_at_once_and_warms_up_for_the_others() {
        SimulatedGroup group = settled(8, 4, 0, "a");
        group.join("b", "b", 1);

        group.rebalance();

        assertThat(group.last.get("a1").active()).containsAll(group.stateful);
        assertThat(group.last.get("b1").duties().incoming()).hasSize(2);
        assertThat(group.last.get("b1").duties().warmUps()).hasSize(2);
    }

    @Test
    void a_warm_up_keeps_its_place_through_other_rebalances() {
        SimulatedGroup group = settled(9, 0, 1, "b", "c");
        group.join("a", "a", 1);
        group.rebalance();
        Map<String, Placement> first = group.last;

        group.rebalance();

        assertThat(group.last).isEqualTo(first);
    }

    @Test
    void tasks_and_standbys_are_even_after_scaling_out() {
        SimulatedGroup group = settled(8, 4, 1, "a", "b");
        group.join("c", "c", 1);
        group.join("d", "d", 1);

        group.settle();

        assertThat(group.last.values()).allSatisfy(placement -> {
            assertThat(placement.active()).extracting(TaskId::subTopology).containsExactly(0, 0, 1);
            assertThat(placement.duties().standbys()).hasSize(2);
        });
    }

    @Test
    void a_task_without_an_owner_goes_to_its_files_even_if_that_is_uneven() {
        var group = new SimulatedGroup(2, 0, 1, 2);
        group.join("a", "a", 1);
        Map<TaskId, Long> stored = Map.of(new TaskId(0, 0), 50_000L, new TaskId(0, 1), 50_000L);
        group.members.put("b1", new Member("b1", "b", "b", Set.of(), Duties.NONE, Map.of(), stored));

        group.rebalance();

        assertThat(group.last.get("b1").active()).isEqualTo(group.tasks);
    }

    @Test
    void a_single_instance_runs_all_tasks_and_reports_those_with_state_as_unprotected() {
        SimulatedGroup group = settled(3, 2, 1, "a");

        assertThat(group.last.get("a1")).isEqualTo(new Placement(group.tasks, Duties.NONE, 3));
    }

    /** {@code -Dseeds=N} runs more. */
    @Test
    void any_history_of_joins_and_kills_ends_even_protected_and_stable() {
        for (int seed = 0; seed < Integer.getInteger("seeds", 300); seed++) {
            try {
                checkSettled(afterRandomHistory(new Random(seed)));
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("Seed " + seed, e);
            }
        }
    }

    private static SimulatedGroup afterRandomHistory(Random random) {
        var group =
                new SimulatedGroup(1 + random.nextInt(10), random.nextInt(8), random.nextInt(3), 1 + random.nextInt(3));
        var instances = new ArrayList<String>();
        for (int step = 0; step < 8; step++) {
            if (instances.size() > 1 && random.nextInt(3) == 0) {
                group.kill(instances.remove(random.nextInt(instances.size())));
            } else {
                String instance = random.nextInt(10) + "i" + step + "-";
                instances.add(instance);
                group.join(instance, "worker" + random.nextInt(4), 1 + random.nextInt(2));
            }
            group.rebalance();
            if (random.nextBoolean()) {
                group.catchUp();
            }
        }
        group.settle();
        return group;
    }

    private static void checkSettled(SimulatedGroup group) {
        Map<String, Placement> settled = group.last;
        IntSummaryStatistics loads = settled.values().stream()
                .mapToInt(placement -> placement.active().size())
                .summaryStatistics();
        assertThat(loads.getMax() - loads.getMin()).isLessThanOrEqualTo(1);
        for (TaskId task : group.stateful) {
            List<Member> holders = group.members.values().stream()
                    .filter(member -> member.open().containsKey(task))
                    .toList();
            for (Function<Member, String> place : List.<Function<Member, String>>of(Member::instance, Member::worker)) {
                long available =
                        group.members.values().stream().map(place).distinct().count();
                assertThat(holders.stream().map(place).distinct().count())
                        .isEqualTo(Math.min(available, group.settings.replicas() + 1));
            }
        }
        group.rebalance();
        assertThat(group.last).isEqualTo(settled);
    }
}
