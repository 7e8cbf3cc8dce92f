package dev.millrace.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.pipeline.PipelineException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LiveViewTest {

    private static final Map<String, Long> WRITTEN = Map.of("table", 1L);

    @Test
    void prints_changed_rows_once_per_interval_after_the_sink_has_written() {
        var view = new LiveView("Top", "table", 100, List.of("a", "a", "b").iterator()::next);

        assertThat(view.lines(Map.of("table", 0L), 0)).isEmpty();
        assertThat(view.lines(WRITTEN, 0)).containsExactly("", "Top", "a");
        assertThat(view.lines(WRITTEN, 100)).isEmpty();
        assertThat(view.lines(WRITTEN, 199)).isEmpty();
        assertThat(view.lines(WRITTEN, 200)).containsExactly("", "Top", "b");
    }

    @Test
    void prints_a_failure_instead_of_ending_the_run() {
        var view = new LiveView("Top", "table", 100, () -> {
            throw new PipelineException("no connection");
        });

        assertThat(view.lines(WRITTEN, 0)).endsWith("  no connection");
    }
}
