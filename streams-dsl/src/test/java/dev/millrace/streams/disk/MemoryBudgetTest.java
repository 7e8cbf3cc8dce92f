package dev.millrace.streams.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The rows of all threads may take 100 bytes. */
class MemoryBudgetTest {

    private final MemoryBudget budget = new MemoryBudget(200, Long.MAX_VALUE);
    private final MemoryBudget.Share small = budget.open(1);
    private final MemoryBudget.Share large = budget.open(1);
    private final MemoryBudget.Share growing = budget.open(1);

    @Test
    void a_thread_may_use_all_that_small_ones_leave() {
        small.allowance(10);

        assertThat(large.allowance(80)).isEqualTo(90);
    }

    @Test
    void the_largest_user_makes_room_as_another_grows() {
        small.allowance(10);
        large.allowance(80);

        assertThat(growing.allowance(20)).isEqualTo(45);
        assertThat(large.allowance(80)).isEqualTo(70);
        assertThat(growing.allowance(45)).isEqualTo(45);
        assertThat(large.allowance(70)).isEqualTo(45);
        assertThat(small.allowance(10)).isEqualTo(33);
    }

    @Test
    void consumers_fetch_less_while_the_inputs_are_many() {
        var usual = new MemoryBudget(256 << 20, 512 << 20);

        List<MemoryBudget.Share> shares = List.of(usual.open(16), usual.open(48), usual.open(1_000));
        assertThat(shares).extracting(MemoryBudget.Share::fetchBytes).containsExactly(1 << 20, 256 << 10, 64 << 10);
        shares.subList(1, 3).forEach(MemoryBudget.Share::close);
        assertThat(usual.open(16).fetchBytes()).isEqualTo(512 << 10);
    }

    @Test
    void all_producers_together_hold_as_much_as_one_alone() {
        var usual = new MemoryBudget(256 << 20, 512 << 20);
        MemoryBudget.Share first = usual.open(1);
        assertThat(first.unsentBytesMax()).isEqualTo(32 << 20);

        List<MemoryBudget.Share> others =
                Stream.generate(() -> usual.open(1)).limit(15).toList();
        assertThat(first.unsentBytesMax()).isEqualTo(2 << 20);

        others.forEach(MemoryBudget.Share::close);
        assertThat(first.unsentBytesMax()).isEqualTo(32 << 20);
    }

    @Test
    void a_thread_that_has_ended_takes_no_share() {
        large.allowance(80);
        large.close();

        assertThat(growing.allowance(1)).isEqualTo(100);
    }
}
