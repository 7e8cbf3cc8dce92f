package dev.millrace.testing;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The system's clock, plus the time that a test has skipped. A test skips the wait for a threshold, where a shorter threshold would fire falsely on a
 * busy machine. Each call that is under way seems to have lasted that long too, so wait for the state that you expect after a skip. Thread-safe.
 */
public final class SkippingClock implements InstantSource {

    private final AtomicLong skippedMs = new AtomicLong();

    public void skip(Duration time) {
        skippedMs.addAndGet(time.toMillis());
    }

    @Override
    public Instant instant() {
        return Instant.now().plusMillis(skippedMs.get());
    }
}
