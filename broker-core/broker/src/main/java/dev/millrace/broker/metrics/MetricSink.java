package dev.millrace.broker.metrics;

/** Port for the series of a scrape. All series of a family are added before the next family begins. */
public interface MetricSink {

    Family gauge(String name, String help, String... labelNames);

    Family counter(String name, String help, String... labelNames);

    /** @param bounds the upper bounds of the buckets, without the last one's, which is infinite */
    HistogramFamily histogram(String name, String help, double[] bounds, String... labelNames);

    /** The series of one name. */
    interface Family {
        void add(double value, String... labelValues);

        /** Prometheus has only doubles, which are exact up to 2^53. */
        default void add(long value, String... labelValues) {
            add((double) value, labelValues);
        }
    }

    /** The histograms of one name. */
    interface HistogramFamily {
        /** @param buckets the number of observations in each bucket, not cumulative */
        void add(long[] buckets, double sum, String... labelValues);
    }
}
