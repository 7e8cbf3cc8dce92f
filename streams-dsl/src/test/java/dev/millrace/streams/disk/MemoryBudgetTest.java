package dev.millrace.streams.disk;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The rows of all threads may take 100 bytes. */
class MemoryBudgetTest {

    private final MemoryBudget budget = new MemoryBudget(200, Long.MAX_VALUE);
    private final Object small = new Object();
    private final Object large = new Object();
    private final Object growing = new Object();

    @Test
    void a_thread_may_use_all_that_small_ones_leave() {
        budget.allowance(small, 10);

        assertThat(budget.allowance(large, 80)).isEqualTo(90);
    }

    @Test
    void the_largest_user_makes_room_as_another_grows() {
        budget.allowance(small, 10);
        budget.allowance(large, 80);

        assertThat(budget.allowance(growing, 20)).isEqualTo(45);
        assertThat(budget.allowance(large, 80)).isEqualTo(70);
        assertThat(budget.allowance(growing, 45)).isEqualTo(45);
        assertThat(budget.allowance(large, 70)).isEqualTo(45);
        assertThat(budget.allowance(small, 10)).isEqualTo(33);
    }

    @Test
    void consumers_fetch_less_while_the_inputs_are_many() {
        var usual = new MemoryBudget(256 << 20, 512 << 20);

        assertThat(usual.addInputs(16)).isEqualTo(1 << 20);
        assertThat(usual.addInputs(48)).isEqualTo(256 << 10);
        assertThat(usual.addInputs(1_000)).isEqualTo(64 << 10);
        usual.removeInputs(1_048);
        assertThat(usual.addInputs(16)).isEqualTo(512 << 10);
    }

    @Test
    void a_thread_that_has_ended_takes_no_share() {
        budget.allowance(large, 80);
        budget.allowance(large, 0);

        assertThat(budget.allowance(growing, 1)).isEqualTo(100);
    }
}
