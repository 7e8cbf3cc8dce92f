package dev.millrace.streams.process.progress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.operator.Stepping;
import dev.millrace.streams.process.progress.QueryClock.Times;
import java.util.List;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.junit.jupiter.api.Test;

class QueryClockTest {

    private record Task(CommittedNumbers numbers, QueryClock clock) {
        static Task after(OffsetAndMetadata... committed) {
            var numbers = new CommittedNumbers(List.of(committed), CommittedNumbers.Overflow.PACK);
            return new Task(numbers, new QueryClock(numbers, 0));
        }

        OffsetAndMetadata step(long timeMs, long tickMs) {
            clock.onStep(timeMs, 0);
            clock.onTick(tickMs);
            clock.beforeFlush(Stepping.UNDER_WAY, 0, 0);
            return new OffsetAndMetadata(0, numbers.metadata(false).apply(0));
        }
    }

    @Test
    void a_later_tick_waits_for_the_flush() {
        QueryClock clock = Task.after().clock();
        clock.onTick(10);
        clock.onTick(20);
        assertThat(clock.tickMs()).isEqualTo(10);

        clock.beforeFlush(Stepping.NONE, 25, 0);
        assertThat(clock.tickMs()).isEqualTo(20);
    }

    @Test
    void a_tick_survives_a_restart_and_never_goes_back() {
        Task restarted = Task.after(Task.after().step(25, 20));

        assertThat(Times.of(List.of(restarted.step(30, 10)))).isEqualTo(new Times(30, 20));
    }

    @Test
    void a_time_is_known_only_if_all_tasks_have_it() {
        var offsets = List.of(Task.after().step(25, 20), Task.after().step(26, 20), new OffsetAndMetadata(0));

        assertThat(Times.of(offsets)).isEqualTo(new Times(QueryClock.UNKNOWN, 20));
    }

    @Test
    void a_run_is_behind_until_it_has_the_tick_of_its_start() {
        assertThat(QueryClock.isBehind(List.of(Task.after().step(30, 20)), 25)).isTrue();
        assertThat(QueryClock.isBehind(List.of(Task.after().step(30, 25)), 25)).isFalse();
        assertThat(QueryClock.isBehind(List.of(Task.after().step(30, QueryClock.UNKNOWN)), 25))
                .isFalse();
    }
}
