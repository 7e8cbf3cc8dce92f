package dev.millrace.rows.producer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

class SplitGuardTest {

    private final List<String> lookedUp = new ArrayList<>();
    private final SplitGuard guard = new SplitGuard(topic -> {
        lookedUp.add(topic);
        return 1_000;
    });

    @Test
    void separates_tiny_records_from_those_near_the_limit_in_both_orders() {
        assertThat(flushes("a", 600, 1, 1, 400, 600, 600, 400, 1))
                .containsExactly(false, true, false, false, true, false, false, true);
    }

    @Test
    void needs_no_limit_while_tiny_and_large_records_have_topics_of_their_own() {
        for (int round = 0; round < 2; round++) {
            assertThat(flushes("a", 1, 200, 1)).containsOnly(false);
            assertThat(flushes("b", 2_000, 100, 2_000)).containsOnly(false);
        }
        assertThat(lookedUp).isEmpty();
    }

    private List<Boolean> flushes(String topic, int... sizes) {
        return Arrays.stream(sizes)
                .mapToObj(size -> guard.needsFlushBefore(new ProducerRecord<>(topic, new byte[size])))
                .toList();
    }
}
