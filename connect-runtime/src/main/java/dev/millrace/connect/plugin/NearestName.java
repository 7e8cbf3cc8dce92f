package dev.millrace.connect.plugin;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import org.apache.commons.text.similarity.LevenshteinDistance;

/** Finds the intended name for a misspelt one. */
public final class NearestName {

    private NearestName() {}

    /**
     * Returns the candidate with the fewest edits, if they are few enough for a typing error. Upper and lower case are
     * equal.
     */
    public static Optional<String> of(String name, Collection<String> candidates) {
        return within(Math.max(2, name.length() / 3), name, candidates);
    }

    /** Returns the candidate with the fewest edits, if they are at most {@code editsMax}. */
    public static Optional<String> within(int editsMax, String name, Collection<String> candidates) {
        String wanted = name.toLowerCase(Locale.ROOT);
        return candidates.stream()
                .filter(candidate -> edits(wanted, candidate.toLowerCase(Locale.ROOT)) <= editsMax)
                .min(Comparator.<String>comparingInt(candidate -> edits(wanted, candidate.toLowerCase(Locale.ROOT)))
                        .thenComparing(Comparator.naturalOrder()));
    }

    private static int edits(String a, String b) {
        return LevenshteinDistance.getDefaultInstance().apply(a, b);
    }
}
