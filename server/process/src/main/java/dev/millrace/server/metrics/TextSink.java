package dev.millrace.server.metrics;

import dev.millrace.broker.metrics.MetricSink;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.util.Arrays;

/**
 * Writes series in Prometheus's text format as they arrive. The library's writer needs all series in memory, and a broker
 * may have a million. One thread.
 */
final class TextSink implements MetricSink {

    private static final int PENDING_CHARS_MAX = 16 << 10;

    private final Writer out;
    private final StringBuilder pending = new StringBuilder();

    TextSink(Writer out) {
        this.out = out;
    }

    @Override
    public Family gauge(String name, String help, String... labelNames) {
        return family(name, "gauge", help, labelNames);
    }

    @Override
    public Family counter(String name, String help, String... labelNames) {
        return family(name, "counter", help, labelNames);
    }

    private Family family(String name, String type, String help, String[] labelNames) {
        header(name, type, help);
        return (value, labelValues) -> sample(name, labelNames, labelValues, value);
    }

    @Override
    public HistogramFamily histogram(String name, String help, double[] bounds, String... labelNames) {
        header(name, "histogram", help);
        String[] bucketLabels = append(labelNames, "le");
        return (buckets, sum, labelValues) -> {
            double count = 0;
            for (int i = 0; i < buckets.length; i++) {
                count += buckets[i];
                String bound = i < bounds.length
                        ? BigDecimal.valueOf(bounds[i]).stripTrailingZeros().toPlainString()
                        : "+Inf";
                sample(name + "_bucket", bucketLabels, append(labelValues, bound), count);
            }
            sample(name + "_sum", labelNames, labelValues, sum);
            sample(name + "_count", labelNames, labelValues, count);
        };
    }

    private static String[] append(String[] labels, String last) {
        String[] all = Arrays.copyOf(labels, labels.length + 1);
        all[labels.length] = last;
        return all;
    }

    private void header(String name, String type, String help) {
        pending.append("# HELP ").append(name).append(' ').append(help).append('\n');
        pending.append("# TYPE ").append(name).append(' ').append(type).append('\n');
    }

    private void sample(String name, String[] labelNames, String[] labelValues, double value) {
        pending.append(name);
        for (int i = 0; i < labelNames.length; i++) {
            pending.append(i == 0 ? '{' : ',')
                    .append(labelNames[i])
                    .append("=\"")
                    .append(escape(labelValues[i]))
                    .append('"');
        }
        pending.append(labelNames.length == 0 ? " " : "} ");
        if (value == (long) value) {
            pending.append((long) value);
        } else {
            pending.append(value);
        }
        pending.append('\n');
        if (pending.length() >= PENDING_CHARS_MAX) {
            flush();
        }
    }

    private static String escape(String value) {
        return value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    }

    /** @throws UncheckedIOException when the client has gone */
    void flush() {
        try {
            out.append(pending).flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        pending.setLength(0);
    }
}
