package dev.millrace.server.metrics;

import dev.millrace.broker.metrics.AuditSeries;
import dev.millrace.broker.metrics.MetricSink;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.instrumentation.jvm.JvmBufferPoolMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmClassLoadingMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmGarbageCollectorMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmMemoryMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmRuntimeInfoMetric;
import io.prometheus.metrics.instrumentation.jvm.JvmThreadsMetrics;
import io.prometheus.metrics.instrumentation.jvm.ProcessMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Writes the series of the JVM and of the added parts in Prometheus's text format. Any thread. */
public final class MetricsPage {

    private final PrometheusRegistry registry = new PrometheusRegistry();
    private final List<Consumer<MetricSink>> parts = new CopyOnWriteArrayList<>();

    public MetricsPage() {
        JvmMemoryMetrics.builder().register(registry);
        JvmBufferPoolMetrics.builder().register(registry);
        JvmGarbageCollectorMetrics.builder().register(registry);
        JvmThreadsMetrics.builder().register(registry);
        JvmClassLoadingMetrics.builder().register(registry);
        JvmRuntimeInfoMetric.builder().register(registry);
        ProcessMetrics.builder().register(registry);
        parts.add(AuditSeries::report);
    }

    /** Adds a part, which each scrape calls. Scrapes may overlap. */
    public void add(Consumer<MetricSink> part) {
        parts.add(part);
    }

    /** Writes the present values. The stream stays open. */
    public void write(OutputStream out) throws IOException {
        PrometheusTextFormatWriter.create().write(out, registry.scrape());
        var sink = new TextSink(new OutputStreamWriter(out, StandardCharsets.UTF_8));
        try {
            parts.forEach(part -> part.accept(sink));
            sink.flush();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }
}
