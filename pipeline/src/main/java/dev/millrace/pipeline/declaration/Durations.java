package dev.millrace.pipeline.declaration;

import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads lengths of time, such as {@code 30s}. */
public final class Durations {
    private static final Pattern FORM = Pattern.compile("(\\d{1,9}) ?(ms|s|m|min|h|d)");

    private Durations() {}

    /** @param noun names the value in the message about a mistake */
    public static long parseMs(String text, String noun, Place place) {
        Matcher parts = FORM.matcher(text.strip());
        if (!parts.matches()) {
            throw place.error("is no " + noun + ": write a whole number with ms, s, m, h or d, such as 30s");
        }
        TimeUnit unit = switch (parts.group(2)) {
            case "ms" -> TimeUnit.MILLISECONDS;
            case "s" -> TimeUnit.SECONDS;
            case "h" -> TimeUnit.HOURS;
            case "d" -> TimeUnit.DAYS;
            default -> TimeUnit.MINUTES;
        };
        return unit.toMillis(Long.parseLong(parts.group(1)));
    }
}
