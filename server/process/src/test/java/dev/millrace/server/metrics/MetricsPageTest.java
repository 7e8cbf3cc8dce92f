package dev.millrace.server.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class MetricsPageTest {

    private final MetricsPage page = new MetricsPage();

    private String scrape() throws IOException {
        var out = new ByteArrayOutputStream();
        page.write(out);
        return out.toString(UTF_8);
    }

    @Test
    void has_the_series_of_the_jvm() throws IOException {
        assertThat(scrape())
                .contains("\njvm_memory_used_bytes{area=\"heap\"} ", "\njvm_gc_collection_seconds_count{")
                .contains("\njvm_threads_current ", "\nprocess_cpu_seconds_total ");
    }

    @Test
    void escapes_label_values_and_keeps_the_digits_of_an_offset() throws IOException {
        page.add(sink -> sink.gauge("offset", "An offset.", "group", "topic").add(123_456_789_012L, "a\"b\\c\nü", "t"));

        assertThat(scrape()).endsWith("""
                # HELP offset An offset.
                # TYPE offset gauge
                offset{group="a\\"b\\\\c\\nü",topic="t"} 123456789012
                """);
    }

    @Test
    void accumulates_the_buckets_of_a_histogram() throws IOException {
        page.add(sink -> sink.histogram("wait", "Waits.", new double[] {0.00025, 10}, "api")
                .add(new long[] {1, 2, 4}, 99.5, "Fetch"));

        assertThat(scrape()).endsWith("""
                # TYPE wait histogram
                wait_bucket{api="Fetch",le="0.00025"} 1
                wait_bucket{api="Fetch",le="10"} 3
                wait_bucket{api="Fetch",le="+Inf"} 7
                wait_sum{api="Fetch"} 99.5
                wait_count{api="Fetch"} 7
                """);
    }

    @Test
    void sends_series_before_the_last_one_is_known() throws IOException {
        var out = new ByteArrayOutputStream();
        page.add(sink -> {
            var family = sink.counter("many_total", "Many.", "number");
            for (int i = 0; i < 2_000; i++) {
                family.add(1, Integer.toString(i));
            }
            assertThat(out.toString(UTF_8)).contains("many_total{number=\"0\"} 1\n");
        });

        page.write(out);
    }
}
