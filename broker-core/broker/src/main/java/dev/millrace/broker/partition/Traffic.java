package dev.millrace.broker.partition;

import static java.util.Objects.requireNonNull;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Counts the appends and reads of a topic on this broker, or of all topics. Several loops serve a topic; an adder gives
 * each of them a cell of its own when they meet. Any thread.
 */
public final class Traffic {

    public enum Count {
        RECORDS_IN,
        BYTES_IN,
        /** Counts offsets, because a fetch does not decode its batches. */
        RECORDS_OUT,
        BYTES_OUT,
        PRODUCE_REQUESTS,
        FAILED_PRODUCE_REQUESTS,
        FETCH_REQUESTS,
        FAILED_FETCH_REQUESTS
    }

    private final Map<Count, LongAdder> counts = new EnumMap<>(Count.class);
    private final @Nullable Traffic total;

    /** @param total also gets all that this one counts; null for none */
    Traffic(@Nullable Traffic total) {
        this.total = total;
        for (Count count : Count.values()) {
            counts.put(count, new LongAdder());
        }
    }

    public void add(Count count, long amount) {
        if (amount != 0) {
            requireNonNull(counts.get(count)).add(amount);
            if (total != null) {
                total.add(count, amount);
            }
        }
    }

    public long get(Count count) {
        return requireNonNull(counts.get(count)).sum();
    }
}
