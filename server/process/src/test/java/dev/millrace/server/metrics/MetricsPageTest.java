package dev.millrace.server.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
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
    void has_the_series_of_the_jvm_and_of_its_collectors() throws IOException {
        page.add(() -> MetricSnapshots.of(GaugeSnapshot.builder()
                .name("answer")
                .dataPoint(GaugeDataPointSnapshot.builder().value(42).build())
                .build()));

        assertThat(scrape())
                .contains("\njvm_memory_used_bytes{area=\"heap\"} ", "\njvm_gc_collection_seconds_count{")
                .contains("\njvm_threads_current ", "\nprocess_cpu_seconds_total ", "\nanswer 42.0\n");
    }
}
