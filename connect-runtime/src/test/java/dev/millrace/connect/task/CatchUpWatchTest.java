package dev.millrace.connect.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class CatchUpWatchTest {
    private final TaskCounters task = new TaskCounters();

    private boolean hasCaughtUpAt(long nowMs) {
        task.sampleIdleness(nowMs);
        return task.catchUp().hasCaughtUp();
    }

    @Test
    void a_source_that_tells_its_end_catches_up_at_once_and_stays_so() {
        task.idleOnlyWhen(() -> Optional.of(true));
        task.idle(false);
        assertThat(hasCaughtUpAt(0)).isFalse();

        task.idle(true);
        task.idle(false);
        assertThat(hasCaughtUpAt(0)).isTrue();
    }

    @Test
    void a_source_that_has_more_to_read_never_catches_up() {
        task.idleOnlyWhen(() -> Optional.of(false));
        task.idle(true);
        assertThat(hasCaughtUpAt(0) || hasCaughtUpAt(60_000)).isFalse();
    }

    @Test
    void another_source_has_to_stay_without_records_for_a_while() {
        task.idleOnlyWhen(Optional::empty);
        task.idle(true);
        assertThat(hasCaughtUpAt(0) || hasCaughtUpAt(499)).isFalse();

        task.in(1);
        assertThat(hasCaughtUpAt(600) || hasCaughtUpAt(1_099)).isFalse();
        assertThat(hasCaughtUpAt(1_100)).isTrue();
    }

    @Test
    void an_idle_sink_does_not_catch_up() {
        task.idle(true);
        assertThat(hasCaughtUpAt(0) || hasCaughtUpAt(60_000)).isFalse();
    }
}
