package dev.millrace.operations.cluster.topics;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class TopicRatesTest {
    private static final Uuid ID = new Uuid(1, 1);

    private final TopicRates rates = new TopicRates();

    @Test
    void needs_two_samples() {
        assertThat(rates.update("t", ID, 100, 0)).isNull();
        assertThat(rates.update("t", ID, 300, 2_000)).isEqualTo(100.0);
    }

    @Test
    void falls_to_zero_within_two_windows() {
        rates.update("t", ID, 0, 0);
        for (long nowMs = 2_000; nowMs < 8_000; nowMs += 2_000) {
            rates.update("t", ID, 500, nowMs);
        }
        assertThat(rates.update("t", ID, 500, 8_000)).isZero();
    }

    @Test
    void starts_over_for_a_new_topic_of_the_same_name() {
        rates.update("t", ID, 100, 0);
        assertThat(rates.update("t", new Uuid(2, 2), 900, 2_000)).isNull();
    }

    @Test
    void starts_over_after_a_long_pause() {
        rates.update("t", ID, 100, 0);
        assertThat(rates.update("t", ID, 900, 3_600_000)).isNull();
    }
}
