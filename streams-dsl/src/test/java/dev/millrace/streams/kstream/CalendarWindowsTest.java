package dev.millrace.streams.kstream;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.DayOfWeek;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CalendarWindowsTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            # A day of 23 hours, and one of 25.
            Europe/Berlin,     DAYS,   MONDAY, 2026-03-29T12:00+02:00, 2026-03-29T00:00+01:00, 2026-03-30T00:00+02:00
            Europe/Berlin,     DAYS,   MONDAY, 2026-10-25T02:30+01:00, 2026-10-25T00:00+02:00, 2026-10-26T00:00+01:00
            # A day without a midnight, and one with two.
            America/Sao_Paulo, DAYS,   MONDAY, 2018-11-04T01:00-02:00, 2018-11-04T01:00-02:00, 2018-11-05T00:00-02:00
            America/Havana,    DAYS,   MONDAY, 2023-11-05T00:30-05:00, 2023-11-05T00:00-04:00, 2023-11-06T00:00-05:00
            # Clocks that go back from 00:01 to the day before.
            America/St_Johns,  DAYS,   MONDAY, 2010-11-06T23:30-03:30, 2010-11-07T00:00-02:30, 2010-11-08T00:00-03:30
            # Samoa skipped December 30.
            Pacific/Apia,      DAYS,   MONDAY, 2011-12-29T23:59-10:00, 2011-12-29T00:00-10:00, 2011-12-31T00:00+14:00
            Pacific/Apia,      WEEKS,  FRIDAY, 2011-12-31T00:00+14:00, 2011-12-31T00:00+14:00, 2012-01-06T00:00+14:00
            Asia/Kolkata,      WEEKS,  MONDAY, 2026-01-04T23:59+05:30, 2025-12-29T00:00+05:30, 2026-01-05T00:00+05:30
            Asia/Kolkata,      WEEKS,  SUNDAY, 2026-01-04T23:59+05:30, 2026-01-04T00:00+05:30, 2026-01-11T00:00+05:30
            America/New_York,  MONTHS, MONDAY, 2024-02-29T23:59-05:00, 2024-02-01T00:00-05:00, 2024-03-01T00:00-05:00
            """)
    void a_window_runs_from_the_first_instant_of_its_first_day_to_that_of_the_next(
            ZoneId zone,
            ChronoUnit unit,
            DayOfWeek firstDay,
            OffsetDateTime time,
            OffsetDateTime start,
            OffsetDateTime end) {
        assertThat(new CalendarWindows(unit, zone, firstDay, 0).windowOf(ms(time)))
                .isEqualTo(new Window(ms(start), ms(end)));
    }

    @Test
    void the_days_around_each_change_of_a_zone_adjoin() {
        for (String id : ZoneId.getAvailableZoneIds()) {
            var days = CalendarWindows.ofDays(ZoneId.of(id));
            for (ZoneOffsetTransition change : days.zone().getRules().getTransitions()) {
                long timeMs = change.toEpochSecond() * 1000;
                Window day = days.windowOf(timeMs);
                if (timeMs >= 0
                        && (day.start() > timeMs
                                || day.end() <= timeMs
                                || days.windowOf(day.start() - 1).end() != day.start()
                                || !days.windowOf(day.end() - 1).equals(day)
                                || days.windowOf(day.end()).start() != day.end())) {
                    throw new AssertionError(id + " has " + day + " at " + change);
                }
            }
        }
    }

    @Test
    void the_last_window_ends_at_the_greatest_time() {
        assertThat(CalendarWindows.ofMonths(ZoneId.of("Asia/Tokyo"))
                        .windowOf(Long.MAX_VALUE)
                        .end())
                .isEqualTo(Long.MAX_VALUE);
    }

    private static long ms(OffsetDateTime time) {
        return time.toInstant().toEpochMilli();
    }
}
