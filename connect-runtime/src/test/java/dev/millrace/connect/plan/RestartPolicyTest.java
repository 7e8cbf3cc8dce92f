package dev.millrace.connect.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RestartPolicyTest {
    @Test
    void a_waiting_job_looks_again_without_a_limit() {
        RestartPolicy never = RestartPolicy.of(Map.of(RestartPolicy.ATTEMPTS, "0"), Map.of());

        assertThat(IntStream.of(0, 9, 100_000).mapToLong(never::waitMs)).containsExactly(1_000L, 10_000L, 120_000L);
    }
}
