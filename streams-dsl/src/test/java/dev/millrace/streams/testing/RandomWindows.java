package dev.millrace.streams.testing;

import dev.millrace.streams.kstream.KGroupedStream;
import dev.millrace.streams.kstream.SessionWindows;
import dev.millrace.streams.kstream.SlidingWindows;
import dev.millrace.streams.kstream.TimeWindows;
import dev.millrace.streams.kstream.Window;
import dev.millrace.streams.kstream.Windowed;
import dev.millrace.streams.kstream.WindowedKStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.LongStream;

/** Windows of a random kind, with a straight computation of their sums. No record may be late. */
record RandomWindows(Kind kind, long sizeMs) {

    static final Duration GRACE = Duration.ofMillis(10);

    enum Kind {
        TUMBLING,
        HOPPING,
        SLIDING,
        SESSIONS
    }

    static RandomWindows of(Random random) {
        return new RandomWindows(Kind.values()[random.nextInt(Kind.values().length)], 2L * random.nextInt(2, 10));
    }

    <V> WindowedKStream<String, V> applyTo(KGroupedStream<String, V> stream) {
        Duration size = Duration.ofMillis(sizeMs);
        return switch (kind) {
            case TUMBLING, HOPPING ->
                stream.windowedBy(TimeWindows.ofSizeAndGrace(size, GRACE).advanceBy(Duration.ofMillis(advanceMs())));
            case SLIDING -> stream.windowedBy(SlidingWindows.ofTimeDifferenceAndGrace(size, GRACE));
            case SESSIONS -> stream.windowedBy(SessionWindows.ofInactivityGapAndGrace(size, GRACE));
        };
    }

    Map<Object, Integer> sums(List<TestRecord<String, Integer>> records) {
        var sums = new HashMap<Object, Integer>();
        for (TestRecord<String, Integer> record : records) {
            var times = new TreeSet<Long>();
            records.stream()
                    .filter(each -> each.key().equals(record.key()))
                    .forEach(each -> times.add(each.timestampMs()));
            for (Window window : covering(record.timestampMs(), times)) {
                sums.merge(new Windowed<>(record.key(), window), record.value(), Integer::sum);
            }
        }
        return sums;
    }

    private List<Window> covering(long timeMs, NavigableSet<Long> times) {
        if (kind == Kind.SESSIONS) {
            long startMs = timeMs;
            long endMs = timeMs;
            while (times.ceiling(startMs - sizeMs) < startMs) {
                startMs = times.ceiling(startMs - sizeMs);
            }
            while (times.floor(endMs + sizeMs) > endMs) {
                endMs = times.floor(endMs + sizeMs);
            }
            return List.of(new Window(startMs, endMs));
        }
        return LongStream.rangeClosed(timeMs - sizeMs, timeMs)
                .filter(startMs -> kind == Kind.SLIDING
                        ? times.contains(startMs + sizeMs) || times.contains(startMs - 1)
                        : startMs % advanceMs() == 0 && startMs + sizeMs > timeMs)
                .mapToObj(startMs -> new Window(startMs, startMs + sizeMs))
                .toList();
    }

    private long advanceMs() {
        return kind == Kind.HOPPING ? sizeMs / 2 : sizeMs;
    }
}
