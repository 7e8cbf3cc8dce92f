package dev.millrace.streams.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.plan.time.TimePolicy;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class EventClockTest {

    private static final long GRACE_MS = 10;
    private static final long WRONG_MS = 4_000_000;

    @Test
    void follows_the_highest_timestamp() {
        EventClock clock = clock(TimePolicy.NEVER, 100, 300, 200);

        assertThat(clock.timeMs()).isEqualTo(300);
        assertThat(clock.closeTimeMs()).isEqualTo(290);
    }

    @Test
    void one_wrong_timestamp_moves_it_by_the_limit_however_often_it_repeats() {
        assertThat(clock(5, 100, 101, WRONG_MS, WRONG_MS, 102).timeMs()).isEqualTo(106);
    }

    @Test
    void a_wrong_first_timestamp_does_not_move_it() {
        assertThat(clock(5, WRONG_MS, 100, 101).timeMs()).isEqualTo(101);
    }

    @Test
    void the_second_record_after_a_gap_confirms_it() {
        assertThat(clock(5, 100, 101, 900).timeMs()).isEqualTo(106);
        assertThat(clock(5, 100, 101, 900, 901).timeMs()).isEqualTo(901);
    }

    @Test
    void idle_input_closes_old_windows_and_leaves_later_ones_open() {
        EventClock clock = clock(TimePolicy.NEVER, 100);

        assertThat(clock.onIdle(new Idleness(1_000_000, 1), 160)).isTrue();
        assertThat(clock.closeTimeMs()).isEqualTo(160);
        assertThat(clock.onIdle(new Idleness(2_000_000, 1), 160)).isFalse();
    }

    @Test
    void idle_input_closes_no_window_before_its_time_on_the_wall_clock() {
        EventClock clock = clock(TimePolicy.NEVER, 100);

        clock.onIdle(new Idleness(130, 20), 160);

        assertThat(clock.closeTimeMs()).isEqualTo(120);
    }

    @Test
    void the_end_of_the_input_closes_all_open_windows() {
        EventClock clock = clock(TimePolicy.NEVER, 100);

        clock.onIdle(Idleness.END_OF_INPUT, 160);

        assertThat(clock.closeTimeMs()).isEqualTo(160);
    }

    private static EventClock clock(long jumpMsMax, long... timestampsMs) {
        var clock = new EventClock(
                GRACE_MS,
                jumpMsMax,
                new CommittedLong(EventClock.UNKNOWN),
                new CommittedLong(EventClock.UNKNOWN),
                new CommittedLong(Long.MIN_VALUE));
        Arrays.stream(timestampsMs).forEach(clock::observe);
        return clock;
    }
}
