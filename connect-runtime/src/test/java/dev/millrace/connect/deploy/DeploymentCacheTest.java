package dev.millrace.connect.deploy;

import static dev.millrace.connect.deploy.DeploymentCache.SETTLING_MS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DeploymentCacheTest {
    private static final long AGE_MS_MAX = 60_000;
    private static final List<Deployment> OLD = List.of(new Deployment("old", false, Map.of(), Map.of()));
    private static final List<Deployment> NEW = List.of(new Deployment("new", false, Map.of(), Map.of()));

    private final DeploymentCache cache = new DeploymentCache();

    @BeforeEach
    void settle() {
        cache.get(1, 0, AGE_MS_MAX, () -> OLD);
        cache.get(1, SETTLING_MS, AGE_MS_MAX, () -> OLD);
    }

    @Test
    void keeps_its_copy_up_to_the_age_that_a_caller_accepts() {
        assertThat(cache.get(1, SETTLING_MS + 1_000, AGE_MS_MAX, () -> NEW)).isEqualTo(OLD);
        assertThat(cache.get(1, SETTLING_MS + 1_000, 1_000, () -> NEW)).isEqualTo(NEW);
        assertThat(cache.last()).isEqualTo(NEW);
    }

    @Test
    void finds_the_annotations_that_follow_a_change_of_the_configs() {
        cache.get(2, 20_000, AGE_MS_MAX, () -> OLD);

        assertThat(cache.get(2, 20_001, AGE_MS_MAX, () -> NEW)).isEqualTo(NEW);
    }

    @Test
    void keeps_its_copy_when_a_reading_fails_and_reads_again_at_the_next_call() {
        assertThatIllegalStateException()
                .isThrownBy(() -> cache.get(2, 20_000, AGE_MS_MAX, () -> {
                    throw new IllegalStateException("no brokers");
                }));

        assertThat(cache.last()).isEqualTo(OLD);
        assertThat(cache.get(2, 20_001, AGE_MS_MAX, () -> NEW)).isEqualTo(NEW);
    }
}
