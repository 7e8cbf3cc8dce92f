package dev.millrace.connect.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MirrorStateTest {

    private final MirrorGauges gauges = new MirrorGauges();
    private MirrorState state = new MirrorState(null);
    private long nowMs;

    private MirrorFigures look(boolean halted) {
        nowMs += 10_000;
        return state.ofTask(gauges, () -> List.of("orders"), halted, nowMs);
    }

    private void report(String phases, Long retainedBytes) {
        gauges.declare("mirror-phases", () -> phases);
        gauges.declare("mirror-retained-bytes", () -> retainedBytes);
    }

    @Test
    void a_mirror_without_a_log_is_as_old_as_its_last_comparison() {
        assertThat(look(false)).isEqualTo(new MirrorFigures(Map.of("orders", "loading"), null, null, false));
        gauges.onCompared(5_000);
        assertThat(look(false)).isEqualTo(new MirrorFigures(Map.of("orders", "compared"), 15_000L, null, false));
        assertThat(look(true).warning()).isEmpty();
    }

    @Test
    void the_retained_log_outlasts_the_metrics_of_a_failed_task() {
        gauges.onCompared(5_000);
        report("orders=following", 7L);
        assertThat(look(false).warning()).isEmpty();
        report(null, null);
        assertThat(look(true)).isEqualTo(new MirrorFigures(Map.of("orders", "waiting"), null, 7L, true));
        assertThat(look(true).warning()).isPresent();
    }

    @Test
    void another_worker_keeps_the_retained_log_until_it_has_reached_the_database() {
        state = new MirrorState(new MirrorFigures(Map.of("orders", "following"), 1L, 7L, false));
        report("", -1L);
        assertThat(look(false).retainedBytes()).isEqualTo(7);
        report("orders=following", -1L);
        assertThat(look(false).retainedBytes()).isNull();
    }
}
