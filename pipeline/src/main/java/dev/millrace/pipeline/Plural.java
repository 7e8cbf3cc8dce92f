package dev.millrace.pipeline;

import java.util.Locale;

/** Writes a count with its noun: {@code 1 record}, {@code 1,200 records}. Stateless. */
public final class Plural {

    private Plural() {}

    public static String of(long count, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", count, noun, count == 1 ? "" : "s");
    }
}
