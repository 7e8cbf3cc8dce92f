package dev.millrace.streams.record.mapping;

import java.time.LocalDateTime;
import java.time.ZoneOffset;

/** Parses a timestamp with seconds, in UTC or without a zone. It is several times faster than the JDK's general parser. */
final class UsualTimestamp {

    /** A 0 stands for any digit, and the T also for a blank. */
    private static final String LONGEST = "0000-00-00T00:00:00.000000000";

    private static final int POINT = LONGEST.indexOf('.');

    private UsualTimestamp() {}

    static boolean matches(String text) {
        int end = end(text);
        if (end < POINT || end == POINT + 1 || end > LONGEST.length()) {
            return false;
        }
        for (int index = 0; index < end; index++) {
            char expected = LONGEST.charAt(index);
            char given = text.charAt(index);
            if (expected == '0'
                    ? given < '0' || given > '9'
                    : given != expected && !(expected == 'T' && given == ' ')) {
                return false;
            }
        }
        return true;
    }

    /** Parses a text that {@link #matches}. */
    static Object parse(String text) {
        int end = end(text);
        int nanos = 0;
        for (int index = POINT + 1; index < LONGEST.length(); index++) {
            nanos = nanos * 10 + (index < end ? text.charAt(index) - '0' : 0);
        }
        var local = LocalDateTime.of(
                twoDigits(text, 0) * 100 + twoDigits(text, 2),
                twoDigits(text, 5),
                twoDigits(text, 8),
                twoDigits(text, 11),
                twoDigits(text, 14),
                twoDigits(text, 17),
                nanos);
        return end < text.length() ? local.atOffset(ZoneOffset.UTC) : local;
    }

    private static int end(String text) {
        return text.endsWith("Z") ? text.length() - 1 : text.length();
    }

    private static int twoDigits(String text, int start) {
        return (text.charAt(start) - '0') * 10 + (text.charAt(start + 1) - '0');
    }
}
