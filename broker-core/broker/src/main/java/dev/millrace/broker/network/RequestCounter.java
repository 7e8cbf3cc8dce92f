package dev.millrace.broker.network;

import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.common.protocol.Errors;

/** Counts the answered requests of one API on one listener, by duration and by error. Any thread. */
public final class RequestCounter {

    private static final double NANOS_PER_SECOND = 1e9;
    private static final long[] BOUNDS_MICROS = {
        250,
        500,
        1_000,
        2_500,
        5_000,
        10_000,
        25_000,
        50_000,
        100_000,
        250_000,
        500_000,
        1_000_000,
        2_500_000,
        10_000_000
    };

    private final String listener;
    private final String api;
    private final LongAdder[] buckets = new LongAdder[BOUNDS_MICROS.length + 1];
    private final LongAdder nanos = new LongAdder();
    private final Map<Errors, LongAdder> errors = new ConcurrentHashMap<>();

    RequestCounter(String listener, String api) {
        this.listener = listener;
        this.api = api;
        for (int i = 0; i < buckets.length; i++) {
            buckets[i] = new LongAdder();
        }
    }

    void add(long durationNanos, short errorCode) {
        int bucket = 0;
        while (bucket < BOUNDS_MICROS.length && durationNanos > BOUNDS_MICROS[bucket] * 1_000) {
            bucket++;
        }
        buckets[bucket].increment();
        nanos.add(durationNanos);
        if (errorCode != 0) {
            errors.computeIfAbsent(Errors.forCode(errorCode), error -> new LongAdder())
                    .increment();
        }
    }

    public String listener() {
        return listener;
    }

    /** Returns the protocol's name, such as {@code Produce}. */
    public String api() {
        return api;
    }

    /** Returns the upper bounds of the buckets. A last bucket has none. */
    public static double[] boundsSeconds() {
        return Arrays.stream(BOUNDS_MICROS).mapToDouble(micros -> micros / 1e6).toArray();
    }

    /** Returns the number of requests in each bucket. */
    public long[] buckets() {
        long[] counts = new long[buckets.length];
        for (int i = 0; i < counts.length; i++) {
            counts[i] = buckets[i].sum();
        }
        return counts;
    }

    public long count() {
        long count = 0;
        for (LongAdder bucket : buckets) {
            count += bucket.sum();
        }
        return count;
    }

    public double seconds() {
        return nanos.sum() / NANOS_PER_SECOND;
    }

    /** Returns the number of failed requests by the name of the error. */
    public Map<String, Long> errors() {
        Map<String, Long> counts = new TreeMap<>();
        errors.forEach((error, count) -> counts.put(error.name(), count.sum()));
        return counts;
    }
}
