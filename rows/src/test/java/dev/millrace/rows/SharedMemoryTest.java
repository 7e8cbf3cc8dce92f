package dev.millrace.rows;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SharedMemoryTest {

    private final SharedMemory memory = new SharedMemory(100);
    private final Object first = new Object();
    private final Object second = new Object();

    @Test
    void a_holder_that_is_alone_need_not_shrink() {
        assertThat(memory.mustShrink(first, 500)).isFalse();
    }

    @Test
    void holders_shrink_only_when_both_together_have_too_much() {
        assertThat(memory.mustShrink(first, 70)).isFalse();
        assertThat(memory.mustShrink(second, 30)).isFalse();

        assertThat(memory.mustShrink(second, 40)).isFalse();
        assertThat(memory.mustShrink(first, 70)).isTrue();
    }

    @Test
    void a_released_holder_leaves_its_share_to_the_other() {
        memory.mustShrink(first, 70);
        assertThat(memory.mustShrink(second, 70)).isTrue();

        memory.release(first);

        assertThat(memory.mustShrink(second, 70)).isFalse();
    }
}
