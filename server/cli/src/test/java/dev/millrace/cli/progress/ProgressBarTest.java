package dev.millrace.cli.progress;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ProgressBarTest {

    @Test
    void shows_the_share_the_rate_and_the_remaining_time() {
        var bar = new ProgressBar(119);
        assertThat(bar.line(0, 2_000_000, 0))
                .isEqualTo("[-----------------------------] 0% · 0 of about 2,000,000 records");
        assertThat(bar.line(500_000, 2_000_000, 5_000))
                .isEqualTo("[#######----------------------] 25% · 500,000 of about 2,000,000 records"
                        + " · 100,000/s · 15 s left");
    }

    @Test
    void the_rate_is_that_of_the_last_seconds() {
        var bar = new ProgressBar(0);
        bar.line(0, 100_000, 0);
        bar.line(90_000, 100_000, 1_000);
        assertThat(bar.line(90_100, 100_000, 11_000))
                .isEqualTo("90% · 90,100 of about 100,000 records · 10/s · 16 min 30 s left");
    }

    @Test
    void a_stall_has_no_remaining_time() {
        var bar = new ProgressBar(0);
        bar.line(5, 10, 0);
        assertThat(bar.line(5, 10, 3_000)).isEqualTo("50% · 5 of about 10 records");
    }

    @Test
    void a_line_that_was_shortened_stays_short() {
        var bar = new ProgressBar(79);
        bar.line(0, 2_000_000, 0);
        bar.line(500_000, 2_000_000, 5_000);
        assertThat(bar.line(500_000, 2_000_000, 20_000)).endsWith("] 25% · 500,000 records");
    }

    @Test
    void a_narrow_terminal_keeps_the_remaining_time() {
        for (int columns = 39; columns < 130; columns++) {
            var bar = new ProgressBar(columns);
            bar.line(0, 9_000_000_000L, 0);
            assertThat(bar.line(1_000_000, 9_000_000_000L, 1_000))
                    .endsWith("2 h 29 min left")
                    .hasSizeLessThanOrEqualTo(columns);
        }
    }
}
