package dev.millrace.streams.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.position.Positions;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TicksTest {
    private static final long INTERVAL_MS = 1000;

    private final Map<String, Positions.Note> notes = new HashMap<>();
    private long posts;

    /** Has only the notes. */
    private final Positions positions = (Positions) Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {Positions.class},
            (proxy, method, arguments) -> switch (method.getName()) {
                case "notes" -> notes;
                case "post" -> notes.put((String) arguments[0], new Positions.Note(++posts, (String) arguments[1]));
                default -> throw new AssertionError(method);
            });

    private Ticks startedAt(long startMs) {
        return new Ticks(INTERVAL_MS, startMs, positions, () -> false);
    }

    @Test
    void a_job_ticks_at_its_start_and_then_at_each_multiple_of_the_interval() {
        Ticks ticks = startedAt(5_300);

        assertThat(ticks.lastTickMs(5_999)).isEqualTo(5_300);
        assertThat(ticks.lastTickMs(6_000)).isEqualTo(6_000);
        assertThat(ticks.lastTickMs(8_700)).isEqualTo(8_000);
        assertThat(posts).isOne();
    }

    @Test
    void all_instances_take_the_latest_start_in_whichever_order_they_post() {
        Ticks later = startedAt(5_400);
        Ticks earlier = startedAt(5_300);

        later.lastTickMs(5_500);
        notes.put("start", new Positions.Note(++posts, "5300"));
        earlier.lastTickMs(5_500);

        assertThat(later.lastTickMs(5_600)).isEqualTo(5_400);
        assertThat(earlier.lastTickMs(5_600)).isEqualTo(5_400);
    }

    @Test
    void the_start_of_a_run_on_a_clock_that_was_ahead_is_replaced() {
        startedAt(900_000).lastTickMs(900_000);
        Ticks ticks = startedAt(5_300);

        assertThat(ticks.lastTickMs(5_400)).isEqualTo(5_300);
        assertThat(startedAt(5_200).lastTickMs(5_400)).isEqualTo(5_300);
    }

    @Test
    void a_finite_run_ticks_once_a_minute_at_most_so_that_it_can_come_to_rest() {
        var ticks = new Ticks(INTERVAL_MS, 5_300, positions, () -> true);

        assertThat(ticks.lastTickMs(59_000)).isEqualTo(5_300);
        assertThat(ticks.lastTickMs(61_000)).isEqualTo(60_000);
    }
}
