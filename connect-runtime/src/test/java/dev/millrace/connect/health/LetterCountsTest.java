package dev.millrace.connect.health;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LetterCountsTest {
    private final LetterCounts counts = new LetterCounts();

    @Test
    void a_healthy_connector_is_counted_rarely() {
        assertThat(counts.isDue(0, 0)).isTrue();
        counts.onCounted(false, 0, 10);

        assertThat(counts.isDue(0, LetterCounts.PAUSE_MS_MAX)).isFalse();
        assertThat(counts.isDue(0, 2 * LetterCounts.PAUSE_MS_MAX)).isTrue();
    }

    @Test
    void a_failed_record_is_looked_for_until_its_letter_must_be_committed() {
        counts.onCounted(false, 0, 10);
        assertThat(counts.isDue(1, 5_000)).isTrue();
        counts.onCounted(false, 5_000, 5_010);

        assertThat(counts.isDue(1, 6_000)).isFalse();
        assertThat(counts.isDue(1, 9_000)).isTrue();
        assertThat(counts.isDue(1, 5_000 + LetterCounts.COMMIT_MS_MAX)).isFalse();
    }

    @Test
    void pending_letters_are_counted_again_and_a_long_queue_less_often() {
        counts.onCounted(true, 0, 1_000);

        assertThat(counts.isDue(0, 20_000)).isFalse();
        assertThat(counts.isDue(0, 21_000)).isTrue();
    }

    @Test
    void a_slow_count_does_not_delay_the_first_letter() {
        counts.onCounted(false, 0, 5_000);

        assertThat(counts.isDue(1, 6_000)).isFalse();
        assertThat(counts.isDue(1, 9_000)).isTrue();
    }
}
