package dev.millrace.connect.worker.answer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ActivityTest {
    private final Activity published = new Activity(
            RunState.RUNNING, 7, new Activity.Flow(400, 200, 1, 30L, 1_000L, null), 0, null, null, List.of());

    @Test
    void a_recent_rate_is_shown() {
        assertThat(published.at(4_000)).isEqualTo(published);
    }

    @Test
    void the_rate_of_a_silent_worker_falls_to_zero() {
        assertThat(published.at(12_000).flow()).isEqualTo(new Activity.Flow(400, 0, 1, 30L, 1_000L, null));
    }
}
