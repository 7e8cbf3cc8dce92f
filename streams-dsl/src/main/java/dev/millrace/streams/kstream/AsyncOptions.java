package dev.millrace.streams.kstream;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Options for {@code mapAsync}.
 *
 * @param maxInFlight the number of calls in each task whose results have not gone downstream
 * @param timeout the time after which a call is cancelled, and its record fails
 */
public record AsyncOptions(@Nullable String name, int maxInFlight, Duration timeout) {

    /** 100 calls in flight, each for at most 10 seconds. */
    public static final AsyncOptions DEFAULT = new AsyncOptions(null, 100, Duration.ofSeconds(10));

    /** A rebalance waits for the open calls, by default for at most half of 5 minutes. */
    private static final long TIMEOUT_MINUTES_MAX = 2;

    public AsyncOptions {
        TopologyNames.check(name);
        if (maxInFlight < 1) {
            throw new IllegalArgumentException("maxInFlight is " + maxInFlight + ": set it to 1 or more.");
        }
        if (timeout.compareTo(Duration.ofMinutes(TIMEOUT_MINUTES_MAX)) > 0 || timeout.toMillis() < 1) {
            throw new IllegalArgumentException("The timeout of a call is " + timeout + ": choose from 1 ms to "
                    + TIMEOUT_MINUTES_MAX + " minutes.");
        }
    }

    public AsyncOptions withName(String operatorName) {
        return new AsyncOptions(operatorName, maxInFlight, timeout);
    }

    public AsyncOptions withMaxInFlight(int calls) {
        return new AsyncOptions(name, calls, timeout);
    }

    public AsyncOptions withTimeout(Duration time) {
        return new AsyncOptions(name, maxInFlight, time);
    }
}
