package dev.millrace.streams.operator.window;

import dev.millrace.streams.kstream.CalendarWindows;
import dev.millrace.streams.kstream.SessionWindows;
import dev.millrace.streams.kstream.SlidingWindows;
import dev.millrace.streams.kstream.TimeWindows;
import dev.millrace.streams.kstream.Window;
import dev.millrace.streams.kstream.Windowed;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/** Computes the sums of one partition's windows straight from its records, by the rules of docs/streams/windows.md. */
final class WindowModel {

    /** The sum of each window, open or closed. */
    final Map<Windowed<String>, Long> sums = new HashMap<>();

    final List<Long> lateValues = new ArrayList<>();

    private final Object windows;
    private final long graceMs;
    private final long jumpMsMax;
    private final List<Event> accepted = new ArrayList<>();
    private long timeMs = -1;
    private long previousMs = -1;
    private long closedUntilMs = Long.MIN_VALUE;
    private long firstAheadMs = Long.MAX_VALUE;
    private long lastAheadMs = Long.MIN_VALUE;

    record Event(String key, long value, long timeMs) {}

    WindowModel(Object windows, long graceMs, long jumpMsMax) {
        this.windows = windows;
        this.graceMs = graceMs;
        this.jumpMsMax = jumpMsMax;
    }

    /** Returns whether only some of a record's sliding windows are closed. Then the result depends on which windows exist. */
    boolean isPartlyLate(long timestampMs) {
        return windows instanceof SlidingWindows sliding
                && timestampMs + sliding.timeDifferenceMs() + 1 > closeTimeMs()
                && (timestampMs + 1 <= closeTimeMs()
                        || (timestampMs + sliding.timeDifferenceMs() + 2 >= firstAheadMs && timestampMs < lastAheadMs));
    }

    void add(Event event) {
        if (jumpMsMax == Long.MAX_VALUE) {
            timeMs = Math.max(timeMs, event.timeMs);
        } else if (event.timeMs != previousMs) {
            long trustedMs = Math.max(timeMs, previousMs);
            timeMs = trustedMs < 0 ? timeMs : Math.max(timeMs, Math.min(event.timeMs, trustedMs + jumpMsMax));
            previousMs = event.timeMs;
        }
        boolean inTime = windows instanceof SessionWindows sessions
                ? addToSession(event, sessions.gapMs())
                : windows instanceof SlidingWindows sliding
                        ? slide(event, sliding.timeDifferenceMs())
                        : addToFixed(event);
        if (!inTime) {
            lateValues.add(event.value);
        }
    }

    void idle(long wallClockMs, long durationMs) {
        closeUntil(Math.max(wallClockMs, timeMs + durationMs) - graceMs);
    }

    void end(long wallClockMs) {
        long trustedMs = Math.max(timeMs, wallClockMs);
        closeUntil(
                windows instanceof SessionWindows || windows instanceof SlidingWindows
                        ? closingMs(new Window(
                                trustedMs,
                                trustedMs
                                        + (windows instanceof SlidingWindows sliding ? sliding.timeDifferenceMs() : 0)))
                        : fixedWindows(trustedMs).stream()
                                .mapToLong(Window::end)
                                .max()
                                .orElseThrow());
        long[] ahead = closings()
                .filter(closingMs -> closingMs > closeTimeMs())
                .sorted()
                .toArray();
        if (ahead.length > 0) {
            firstAheadMs = lastAheadMs > closeTimeMs() ? Math.min(firstAheadMs, ahead[0]) : ahead[0];
            lastAheadMs = Math.max(lastAheadMs, ahead[ahead.length - 1]);
        }
    }

    boolean isClosed(Window window) {
        long closingMs = closingMs(window);
        return closingMs <= closeTimeMs() || (closingMs >= firstAheadMs && closingMs <= lastAheadMs);
    }

    private boolean addToFixed(Event event) {
        List<Window> covering = fixedWindows(event.timeMs);
        covering.stream()
                .filter(window -> !isClosed(window))
                .forEach(window -> sums.merge(new Windowed<>(event.key, window), event.value, Long::sum));
        return covering.stream().noneMatch(this::isClosed);
    }

    private List<Window> fixedWindows(long timestampMs) {
        if (windows instanceof TimeWindows fixed) {
            return LongStream.iterate(
                            timestampMs - timestampMs % fixed.advanceMs(),
                            start -> start >= 0 && start + fixed.sizeMs() > timestampMs,
                            start -> start - fixed.advanceMs())
                    .mapToObj(start -> new Window(start, start + fixed.sizeMs()))
                    .toList();
        }
        ZoneId zone = ((CalendarWindows) windows).zone();
        LocalDate day = LocalDate.ofInstant(Instant.ofEpochMilli(timestampMs), zone);
        return List.of(new Window(
                day.atStartOfDay(zone).toEpochSecond() * 1000,
                day.plusDays(1).atStartOfDay(zone).toEpochSecond() * 1000));
    }

    private boolean addToSession(Event event, long gapMs) {
        List<Windowed<String>> touched = sums.keySet().stream()
                .filter(session -> session.key().equals(event.key) && !isClosed(session.window()))
                .filter(session -> event.timeMs >= session.window().start() - gapMs
                        && event.timeMs <= session.window().end() + gapMs)
                .toList();
        var merged = new Window(
                touched.stream().map(session -> session.window().start()).reduce(event.timeMs, Math::min),
                touched.stream().map(session -> session.window().end()).reduce(event.timeMs, Math::max));
        if (isClosed(merged)) {
            return false;
        }
        long sum = event.value;
        for (Windowed<String> session : touched) {
            sum += sums.remove(session);
        }
        sums.put(new Windowed<>(event.key, merged), sum);
        return true;
    }

    private boolean slide(Event event, long sizeMs) {
        if (event.timeMs + sizeMs + 1 <= closeTimeMs()) {
            return false;
        }
        accepted.add(event);
        List<Event> ofKey =
                accepted.stream().filter(each -> each.key.equals(event.key)).toList();
        for (Event each : ofKey) {
            for (long startMs : List.of(Math.max(0, each.timeMs - sizeMs), each.timeMs + 1)) {
                ofKey.stream()
                        .filter(other -> other.timeMs >= startMs && other.timeMs <= startMs + sizeMs)
                        .map(Event::value)
                        .reduce(Long::sum)
                        .ifPresent(sum ->
                                sums.put(new Windowed<>(event.key, new Window(startMs, startMs + sizeMs)), sum));
            }
        }
        return true;
    }

    private void closeUntil(long dueMs) {
        closedUntilMs = closings().filter(closingMs -> closingMs <= dueMs).reduce(closedUntilMs, Math::max);
    }

    private LongStream closings() {
        return sums.keySet().stream().mapToLong(key -> closingMs(key.window()));
    }

    private long closeTimeMs() {
        return Math.max(timeMs - graceMs, closedUntilMs);
    }

    private long closingMs(Window window) {
        return window.end()
                + (windows instanceof SessionWindows sessions
                        ? sessions.gapMs() + 1
                        : windows instanceof SlidingWindows ? 1 : 0);
    }
}
