package dev.millrace.connector.jdbc.mysql.log;

import java.time.LocalDateTime;
import java.time.ZoneOffset;

/**
 * Writes stored times as the server does. The library's values lack negative times and dates with zeros. A packed time has its
 * microseconds in the lower 24 bits, and above them second, minute, hour, day, and the year times 13 plus the month.
 */
final class TimeTexts {

    private static final int[] MICROS_BY_BYTES = {0, 10_000, 100, 1};

    private TimeTexts() {}

    /** Reads a TIME or a DATETIME, which has this many bytes before its fraction. */
    static long packed(Bytes in, int wholeBytes) {
        int size = in.remaining();
        int fractionBits = 8 * (size - wholeBytes);
        long signed = in.bigEndian(size) - (1L << (8 * size - 1));
        long amount = Math.abs(signed);
        long micros = (amount & ((1L << fractionBits) - 1)) * MICROS_BY_BYTES[size - wholeBytes];
        return Long.signum(signed) * (((amount >> fractionBits) << 24) + micros);
    }

    static String date(Bytes in) {
        int stored = in.integer(3);
        return day(stored >> 9, (stored >> 5) & 15, stored & 31).toString();
    }

    static String time(long packed, int digits) {
        return clock(new StringBuilder(packed < 0 ? "-" : ""), Math.abs(packed), digits);
    }

    static String dateTime(long packed, int digits) {
        long months = packed >> 46;
        return clock(day(months / 13, months % 13, (packed >> 41) & 31).append(' '), packed & ((1L << 41) - 1), digits);
    }

    static String timestamp(Bytes in, int digits) {
        long seconds = in.bigEndian(4);
        long micros = MICROS_BY_BYTES[in.remaining()] * in.bigEndian(in.remaining());
        LocalDateTime time = LocalDateTime.ofEpochSecond(seconds, 0, ZoneOffset.UTC);
        long day = ((time.getYear() * 13L + time.getMonthValue()) << 5) | time.getDayOfMonth();
        long whole = (day << 17) | (time.getHour() << 12) | (time.getMinute() << 6) | time.getSecond();
        return dateTime(seconds + micros == 0 ? 0 : (whole << 24) | micros, digits);
    }

    private static StringBuilder day(long year, long month, long day) {
        StringBuilder text = new StringBuilder(26);
        pad(text, year, 1000).append('-');
        pad(text, month, 10).append('-');
        return pad(text, day, 10);
    }

    private static String clock(StringBuilder text, long packed, int digits) {
        pad(text, packed >> 36, 10).append(':');
        pad(text, (packed >> 30) & 63, 10).append(':');
        pad(text, (packed >> 24) & 63, 10).append('.');
        pad(text, packed & 0xFF_FFFF, 100_000);
        return text.substring(0, text.length() - (digits == 0 ? 7 : 6 - digits));
    }

    private static StringBuilder pad(StringBuilder text, long number, int highestPlace) {
        for (int place = highestPlace; place > number && place > 1; place /= 10) {
            text.append('0');
        }
        return text.append(number);
    }
}
