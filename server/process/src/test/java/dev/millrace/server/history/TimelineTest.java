package dev.millrace.server.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class TimelineTest {

    private final Timeline timeline = new Timeline(3, 2);

    private static Map<String, Double> rate(double value) {
        return Map.of("rate", value);
    }

    @Test
    void keeps_the_latest_samples_in_order() {
        for (int i = 1; i <= 5; i++) {
            timeline.add(10 * i, Map.of("a", rate(i)));
        }

        assertThat(timeline.of("a").timesMs()).containsExactly(30, 40, 50);
        assertThat(timeline.of("a").series().get("rate")).containsExactly(3f, 4f, 5f);
    }

    @Test
    void marks_a_missing_figure_as_unknown() {
        timeline.add(10, Map.of("a", Map.of("lag", 7.0)));
        timeline.add(20, Map.of("a", rate(2)));
        timeline.add(30, Map.of("a", Map.of("lag", 8.0)));
        timeline.add(40, Map.of("a", rate(4)));

        assertThat(timeline.of("a").series().get("lag")).containsExactly(null, 8f, null);
    }

    @Test
    void starts_over_for_a_subject_that_was_gone() {
        timeline.add(10, Map.of("a", rate(1)));
        timeline.add(20, Map.of());
        timeline.add(30, Map.of("a", rate(3)));

        assertThat(timeline.of("a").timesMs()).containsExactly(30);
    }

    @Test
    void records_no_subject_beyond_its_limit() {
        timeline.add(10, Map.of("a", rate(1), "b", rate(1)));
        timeline.add(20, Map.of("a", rate(2), "b", rate(2), "c", rate(2)));

        assertThat(timeline.of("b").timesMs()).containsExactly(10, 20);
        assertThat(timeline.of("c").timesMs()).isEmpty();
    }

    @Test
    void keeps_its_times_ascending_when_the_clock_is_set_back() {
        timeline.add(50, Map.of("a", rate(1)));
        timeline.add(20, Map.of("a", rate(2)));

        assertThat(timeline.of("a").timesMs()).containsExactly(50, 51);
    }
}
