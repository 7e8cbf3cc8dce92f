package dev.millrace.broker.network.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnsentResponseMemoryTest {

    private final UnsentResponseMemory unsent = new UnsentResponseMemory(1000, 1000);

    @Test
    void limits_copies_so_that_some_memory_stays_free() {
        UnsentResponseMemory shared = new UnsentResponseMemory(64 << 20, 64 << 20);
        assertThat(shared.copiedBytesMax()).isEqualTo(256 << 10);
        for (int i = 0; i < 100_000; i++) {
            shared.change(shared.copiedBytesMax());
        }
        assertThat(shared.bytesHeld()).isLessThanOrEqualTo(64 << 20);

        shared.change(64 << 20);
        assertThat(shared.copiedBytesMax()).isZero();
    }

    @Test
    void allows_another_response_to_a_connection_that_holds_less_than_is_free() {
        unsent.change(600);
        assertThat(unsent.mayAdd(399)).isTrue();
        assertThat(unsent.mayAdd(400)).isFalse();
        unsent.change(-1);
        assertThat(unsent.mayAdd(400)).isTrue();
    }

    @Test
    void always_allows_one_response_per_connection() {
        unsent.change(5000);
        assertThat(unsent.mayAdd(0)).isTrue();
        assertThat(unsent.mayAdd(1)).isFalse();
    }

    @Test
    void closes_the_connection_that_has_not_read_for_longest_when_large_responses_exceed_the_ceiling() {
        UnsentResponseMemory shared = new UnsentResponseMemory(1 << 20, 1 << 20);
        List<String> closed = new ArrayList<>();
        Runnable reading = () -> closed.add("reading");
        shared.onHeld(reading, 400 << 10);
        shared.onHeld(() -> closed.add("stalled"), 400 << 10);
        shared.onHeld(reading, 300 << 10);
        assertThat(closed).isEmpty();

        shared.onHeld(() -> closed.add("new"), 400 << 10);

        assertThat(closed).containsExactly("stalled");
    }
}
