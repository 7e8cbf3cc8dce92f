package dev.millrace.streams.kstream;

import static java.util.Objects.requireNonNull;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjusters;

/**
 * The days, weeks or months of a time zone. A window begins at the first instant of its first day, so a day has 23 or 25 hours when the
 * clocks change. The factories return windows without a grace period.
 *
 * @param unit days, weeks or months
 */
public record CalendarWindows(ChronoUnit unit, ZoneId zone, DayOfWeek firstDayOfWeek, long graceMs) implements Windows {

    public CalendarWindows {
        requireNonNull(zone, "The time zone of calendar windows is null.");
        requireNonNull(firstDayOfWeek, "The first day of the week is null.");
        if (unit != ChronoUnit.DAYS && unit != ChronoUnit.WEEKS && unit != ChronoUnit.MONTHS) {
            throw new IllegalArgumentException(
                    "Calendar windows are days, weeks or months, not " + unit + ": use TimeWindows for a fixed size.");
        }
        WindowLengths.check("grace period", graceMs);
    }

    public static CalendarWindows ofDays(ZoneId zone) {
        return new CalendarWindows(ChronoUnit.DAYS, zone, DayOfWeek.MONDAY, 0);
    }

    /** Returns weeks that begin on Monday. */
    public static CalendarWindows ofWeeks(ZoneId zone) {
        return ofWeeks(zone, DayOfWeek.MONDAY);
    }

    public static CalendarWindows ofWeeks(ZoneId zone, DayOfWeek firstDay) {
        return new CalendarWindows(ChronoUnit.WEEKS, zone, firstDay, 0);
    }

    public static CalendarWindows ofMonths(ZoneId zone) {
        return new CalendarWindows(ChronoUnit.MONTHS, zone, DayOfWeek.MONDAY, 0);
    }

    /** Returns windows that accept records for that long after their end. It may be {@link TimeWindows#UNLIMITED_GRACE}. */
    public CalendarWindows withGrace(Duration afterWindowEnd) {
        return new CalendarWindows(unit, zone, firstDayOfWeek, afterWindowEnd.toMillis());
    }

    /** Returns the window that covers the time. */
    public Window windowOf(long timestampMs) {
        LocalDate first = firstDay(LocalDate.ofInstant(Instant.ofEpochMilli(timestampMs), zone));
        // Clocks that are set back after midnight show the previous date again, but the new day has begun.
        while (timestampMs < Long.MAX_VALUE && startMs(first.plus(1, unit)) <= timestampMs) {
            first = first.plus(1, unit);
        }
        return new Window(startMs(first), startMs(first.plus(1, unit)));
    }

    @Override
    public long earliestStart(long timestampMs) {
        return windowOf(timestampMs).start();
    }

    @Override
    public long latestStart(long timestampMs) {
        return earliestStart(timestampMs);
    }

    @Override
    public long nextStart(long startMs) {
        return endOf(startMs);
    }

    @Override
    public long endOf(long startMs) {
        return windowOf(startMs).end();
    }

    private LocalDate firstDay(LocalDate date) {
        return switch (unit) {
            case WEEKS -> date.with(TemporalAdjusters.previousOrSame(firstDayOfWeek));
            case MONTHS -> date.withDayOfMonth(1);
            default -> date;
        };
    }

    private long startMs(LocalDate date) {
        long seconds = date.atStartOfDay(zone).toEpochSecond();
        return seconds > Long.MAX_VALUE / 1000 ? Long.MAX_VALUE : seconds * 1000;
    }
}
