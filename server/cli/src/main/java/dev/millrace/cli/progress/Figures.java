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
}
