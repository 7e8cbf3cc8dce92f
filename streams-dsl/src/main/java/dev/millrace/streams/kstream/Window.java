package dev.millrace.streams.kstream;

import java.time.Instant;

/**
 * A span of event time in milliseconds since the epoch. The start is inclusive. The end is exclusive for {@link TimeWindows} and
 * {@link CalendarWindows}, and inclusive for {@link SessionWindows} and {@link SlidingWindows}.
 */
public record Window(long start, long end) {

    public Instant startTime() {
        return Instant.ofEpochMilli(start);
    }

    public Instant endTime() {
        return Instant.ofEpochMilli(end);
    }
}
