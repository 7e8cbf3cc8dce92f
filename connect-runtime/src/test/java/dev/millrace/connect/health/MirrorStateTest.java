package dev.millrace.connect.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.contract.LogStatus;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MirrorStateTest {

    private static final Map<String, LogStatus.Phase> FOLLOWING = Map.of("orders", LogStatus.Phase.FOLLOWING);

    private LogStatus log;
    private long comparedAtMs = MirrorState.NEVER;
    private MirrorState state = new MirrorState(null);
    private long nowMs;

    private MirrorFigures look(boolean halted) {
        nowMs += 10_000;
        return state.ofTask(log, comparedAtMs, () -> List.of("orders"), halted, nowMs);
    }

    @Test
    void a_mirror_without_a_log_is_as_old_as_its_last_comparison() {
        assertThat(look(false)).isEqualTo(new MirrorFigures(Map.of("orders", "loading"), null, null, false));
        comparedAtMs = 5_000;
        assertThat(look(false)).isEqualTo(new MirrorFigures(Map.of("orders", "compared"), 15_000L, null, false));
        assertThat(look(true).warning()).isEmpty();
    }

    @Test
    void the_retained_log_outlasts_a_failed_task() {
        comparedAtMs = 5_000;
        log = new LogStatus(FOLLOWING, 0, 7L);
        assertThat(look(false).warning()).isEmpty();
        log = null;
        assertThat(look(true)).isEqualTo(new MirrorFigures(Map.of("orders", "waiting"), null, 7L, true));
        assertThat(look(true).warning()).isPresent();
    }

    @Test
    void another_worker_keeps_the_retained_log_until_it_has_reached_the_database() {
        state = new MirrorState(new MirrorFigures(Map.of("orders", "following"), 1L, 7L, false));
        log = new LogStatus(Map.of(), 0, null);
        assertThat(look(false).retainedBytes()).isEqualTo(7);
        log = new LogStatus(FOLLOWING, 0, null);
        assertThat(look(false).retainedBytes()).isNull();
    }
}
