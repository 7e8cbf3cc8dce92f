package dev.millrace.connect.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.health.HeapState.Level;
import dev.millrace.connect.health.HeapState.Sample;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeapStateTest {
    private static final double CROWDED = 0.8;

    private final HeapState heap = new HeapState();
    private long nowMs;
    private long collectingMs;

    HeapStateTest() {
        sample(0, 0, 0);
    }

    private Level sample(long passedMs, long ofWhichCollectingMs, double liveShare) {
        nowMs += passedMs;
        collectingMs += ofWhichCollectingMs;
        heap.onSample(new Sample(nowMs, collectingMs, liveShare));
        return heap.level(nowMs);
    }

    /** Returns the worst level of these seconds. */
    private Level seconds(long count, long collectingMsOfEach, double liveShare) {
        Level worst = Level.ROOMY;
        for (int second = 0; second < count; second++) {
            Level level = sample(1_000, collectingMsOfEach, liveShare);
            worst = level.compareTo(worst) > 0 ? level : worst;
        }
        return worst;
    }

    @Test
    void collections_of_a_crowded_heap_explain_a_stall_before_it_shows() {
        assertThat(seconds(HealthState.STALL_MS / 2_000, 900, CROWDED)).isEqualTo(Level.TIGHT);
    }

    @ParameterizedTest
    @CsvSource({"950, 15", "520, 47"})
    void such_collections_are_thrashing_the_sooner_the_more_time_they_take(long collectingMsOfEach, int seconds) {
        assertThat(seconds(seconds - 1, collectingMsOfEach, CROWDED)).isEqualTo(Level.TIGHT);
        assertThat(seconds(1, collectingMsOfEach, CROWDED)).isEqualTo(Level.THRASHING);
    }

    @Test
    void calm_seconds_between_the_collections_do_not_hide_thrashing() {
        for (int round = 0; round < 30; round++) {
            seconds(1, 0, CROWDED);
            seconds(1, 900, CROWDED);
        }

        assertThat(heap.level(nowMs)).isEqualTo(Level.THRASHING);
    }

    @ParameterizedTest
    @CsvSource({"350, 0.9", "950, 0.5"})
    void a_large_load_and_a_busy_machine_are_no_shortage(long collectingMsOfEach, double liveShare) {
        assertThat(seconds(600, collectingMsOfEach, liveShare)).isEqualTo(Level.ROOMY);
    }

    @Test
    void a_machine_that_is_paused_amid_a_collection_has_no_shortage() {
        seconds(30, 100, CROWDED);

        assertThat(sample(3_600_000, 3_599_900, CROWDED)).isEqualTo(Level.ROOMY);
        assertThat(seconds(30, 100, CROWDED)).isEqualTo(Level.ROOMY);
    }

    @Test
    void a_short_peak_of_collections_ends_no_run() {
        assertThat(seconds(10, 950, CROWDED)).isEqualTo(Level.TIGHT);
        assertThat(seconds(600, 200, CROWDED)).isEqualTo(Level.TIGHT);
        assertThat(heap.level(nowMs)).isEqualTo(Level.ROOMY);
    }

    @Test
    void a_collection_that_frees_next_to_nothing_counts_as_an_error_that_was_not_reported() {
        assertThat(seconds(1, 50, 0.98)).isEqualTo(Level.EXHAUSTED);
    }

    @Test
    void the_figure_of_an_old_collection_does_not_keep_the_heap_exhausted() {
        seconds(1, 50, 0.98);
        seconds(HeapState.CALM_MS / 1_000, 0, 0.98);

        assertThat(heap.level(nowMs)).isEqualTo(Level.ROOMY);
    }

    @Test
    void an_error_counts_until_its_timeouts_are_over() {
        heap.onError(nowMs);

        assertThat(heap.level(nowMs + HeapState.CALM_MS - 1)).isEqualTo(Level.EXHAUSTED);
        assertThat(heap.level(nowMs + HeapState.CALM_MS)).isEqualTo(Level.ROOMY);
    }

    @Test
    void thrashing_ends_when_the_heap_has_room_again() {
        seconds(60, 950, CROWDED);
        seconds(60, 20, 0.3);

        assertThat(heap.level(nowMs)).isEqualTo(Level.ROOMY);
    }
}
