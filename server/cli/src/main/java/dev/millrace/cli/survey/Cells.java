package dev.millrace.cli.survey;

import dev.millrace.cli.progress.Figures;
import java.util.Collection;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats the figures of topics and groups. A dash stands for an unknown one. */
public final class Cells {
    private static final String UNKNOWN = "-";

    private Cells() {}

    static String of(@Nullable Object value) {
        return Objects.toString(value, UNKNOWN);
    }

    static String bytes(@Nullable Long size) {
        return size == null ? UNKNOWN : Figures.bytes(size);
    }

    static String rate(@Nullable Double perSecond) {
        return perSecond == null
                ? UNKNOWN
                : String.format(Locale.ROOT, perSecond > 0 && perSecond < 10 ? "%.1f" : "%.0f", perSecond);
    }

    static String list(Collection<Integer> numbers) {
        return numbers.isEmpty()
                ? UNKNOWN
                : numbers.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    /** Returns {@code 1 record} or {@code 2 records}. */
    public static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
