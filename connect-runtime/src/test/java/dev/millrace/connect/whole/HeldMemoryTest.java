package dev.millrace.connect.whole;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeldMemoryTest {

    @Test
    void many_sinks_share_the_memory_for_reading_ahead() {
        var memory = new HeldMemory(160_000_000);

        memory.addAllowances(4);
        assertThat(memory.aheadBytesMax()).isEqualTo(40_000_000);
        memory.addAllowances(12);
        assertThat(memory.aheadBytesMax()).isEqualTo(10_000_000);
        memory.addAllowances(100);
        assertThat(memory.aheadBytesMax()).isEqualTo(8_000_000);
    }
}
