package dev.millrace.streams.runtime.commit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.config.Settings;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FiniteCommitsTest {

    private static Settings exactlyOnce(Map<String, String> more) {
        Map<String, Object> given = new HashMap<>(more);
        given.putAll(Map.of(
                "application.id", "job", "bootstrap.servers", "unused:1", "processing.guarantee", "exactly_once_v2"));
        return Settings.parse(given);
    }

    @Test
    void a_larger_flush_puts_the_next_commit_off_for_longer() {
        Settings settings = exactlyOnce(Map.of());

        assertThat(FiniteCommits.pauseMs(settings, 0)).isEqualTo(400);
        assertThat(FiniteCommits.pauseMs(settings, 50_000)).isEqualTo(10_000);
        assertThat(FiniteCommits.pauseMs(settings, 50_000_000)).isEqualTo(30_000);
    }

    @Test
    void an_interval_that_was_set_holds() {
        assertThat(FiniteCommits.pauseMs(exactlyOnce(Map.of("commit.interval.ms", "100")), 50_000))
                .isZero();
    }

    @Test
    void held_groups_put_their_flush_off() {
        assertThat(FiniteCommits.delayMs(exactlyOnce(Map.of()), 0)).isZero();
        assertThat(FiniteCommits.delayMs(exactlyOnce(Map.of()), 25_000_000)).isEqualTo(20_000);
    }
}
