package dev.millrace.streams.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StateAffinityTest {

    private static final TaskId FIRST = new TaskId(0, 0);
    private static final TaskId SECOND = new TaskId(0, 1);
    private static final Map<String, Set<TaskId>> EVEN = Map.of("a", Set.of(FIRST), "b", Set.of(SECOND));

    @Test
    void gives_a_task_to_the_member_with_its_newest_state() {
        assertThat(StateAffinity.improve(EVEN, Set.of(), Map.of("a", Map.of(FIRST, 5L), "b", Map.of(FIRST, 9L))))
                .isEqualTo(Map.of("a", Set.of(SECOND), "b", Set.of(FIRST)));
    }

    @Test
    void leaves_running_tasks_and_the_balance_alone() {
        assertThat(StateAffinity.improve(EVEN, Set.of(SECOND), Map.of("b", Map.of(FIRST, 9L))))
                .isEqualTo(EVEN);
    }

    @Test
    void moves_a_task_to_an_idle_member_with_its_state() {
        assertThat(StateAffinity.improve(
                        Map.of("a", Set.of(FIRST), "b", Set.of()), Set.of(), Map.of("b", Map.of(FIRST, 9L))))
                .isEqualTo(Map.of("a", Set.of(), "b", Set.of(FIRST)));
    }
}
