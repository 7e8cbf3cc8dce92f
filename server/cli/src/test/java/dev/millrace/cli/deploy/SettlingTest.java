package dev.millrace.cli.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.cli.client.Status;
import dev.millrace.connect.plan.TargetState;
import java.util.List;
import org.junit.jupiter.api.Test;

class SettlingTest {
    private final Settling settling = new Settling(TargetState.RUNNING, 2_000);

    private static Status withTask(String state) {
        return new Status(
                "a",
                "sink",
                new Status.Part(null, "RUNNING", "w", null, null),
                List.of(new Status.Part(0, state, "w", null, null)));
    }

    @Test
    void the_time_counts_from_the_start_of_the_new_tasks() {
        assertThat(settling.isOver(withTask("RUNNING"), false, 0)).isFalse();
        assertThat(settling.isOver(withTask("RUNNING"), true, 9_000)).isFalse();
        assertThat(settling.isOver(withTask("RUNNING"), true, 11_000)).isTrue();
    }

    @Test
    void only_a_failure_of_the_new_config_ends_the_wait() {
        assertThat(settling.isOver(withTask("FAILED"), false, 0)).isFalse();
        assertThat(settling.isOver(withTask("FAILED"), true, 1)).isTrue();
    }

    @Test
    void a_failure_of_unknown_age_has_to_last() {
        assertThat(settling.isOver(withTask("FAILED"), null, 0)).isFalse();
        assertThat(settling.isOver(withTask("FAILED"), null, 2_000)).isTrue();
    }
}
