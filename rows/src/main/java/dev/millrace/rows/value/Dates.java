package dev.millrace.rows.value;

import dev.millrace.rows.ValueException;
import java.util.Date;

/** Converts the dates and times of day that Connect holds in {@code java.util.Date} to their counts, and back. */
@SuppressWarnings("JavaUtilDate")
public final class Dates {
    public static final long DAY_MS = 86_400_000;

    private Dates() {}

    public static Date ofEpochDay(int day) {
        return new Date(day * DAY_MS);
    }

    public static int toEpochDay(Date date) throws ValueException {
        long day = date.getTime() / DAY_MS;
        if (day * DAY_MS != date.getTime()) {
            throw new ValueException("has a time of day in UTC, which a date can't hold")
                    .withRemedy("make it a timestamp");
        }
        if (day != (int) day) {
            throw new ValueException("is beyond the range of dates").withRemedy("make it a timestamp");
        }
        return (int) day;
    }

    public static Date ofTimeMs(long ms) throws ValueException {
        return new Date(requireTime(ms));
    }

    public static long toTimeMs(Date time) throws ValueException {
        return requireTime(time.getTime());
    }

    /** Connect's times include 24:00. */
    private static long requireTime(long ms) throws ValueException {
        if (ms < 0 || ms > DAY_MS) {
            throw new ValueException("is no time of day from 00:00 to 24:00").withRemedy("make it a timestamp");
        }
        return ms;
    }
}
