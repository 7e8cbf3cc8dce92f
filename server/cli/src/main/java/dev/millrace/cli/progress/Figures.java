package dev.millrace.cli.progress;

import java.util.List;
import java.util.Locale;

/** Formats sizes and times for people. */
public final class Figures {

    private static final List<String> UNITS = List.of("kB", "MB", "GB", "TB");

    private Figures() {}

    /** Returns a size such as {@code 12.3 MB}, in powers of 1,000. */
    public static String bytes(long bytes) {
        if (bytes < 1_000) {
            return bytes + " B";
        }
        double value = bytes / 1_000.0;
        int unit = 0;
        for (; value >= 999.95 && unit < UNITS.size() - 1; unit++) {
            value /= 1_000;
        }
        return String.format(Locale.ROOT, "%.1f %s", value, UNITS.get(unit));
    }

    /** Returns a time such as {@code 45 s}, {@code 3 min 20 s} or {@code 2 h 5 min}. */
    static String time(long seconds) {
        if (seconds < 60) {
            return seconds + " s";
        }
        return seconds < 3_600
                ? seconds / 60 + " min " + seconds % 60 + " s"
                : seconds / 3_600 + " h " + seconds % 3_600 / 60 + " min";
    }
}
