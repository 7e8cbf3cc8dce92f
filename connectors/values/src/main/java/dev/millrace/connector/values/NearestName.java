package dev.millrace.connector.values;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/** Finds the intended name for a misspelt one. */
public final class NearestName {

    private NearestName() {}

    /** Returns the candidate with the fewest edits, in any letter case; nothing without candidates. */
    public static Optional<String> of(String name, Collection<String> candidates) {
        String wanted = name.toLowerCase(Locale.ROOT);
        return candidates.stream()
                .min(Comparator.comparingInt(candidate -> edits(wanted, candidate.toLowerCase(Locale.ROOT))));
    }

    /** Returns the Levenshtein distance. */
    private static int edits(String from, String to) {
        int[] distance = IntStream.rangeClosed(0, to.length()).toArray();
        for (int i = 1; i <= from.length(); i++) {
            int diagonal = distance[0];
            distance[0] = i;
            for (int j = 1; j <= to.length(); j++) {
                int replaced = diagonal + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                diagonal = distance[j];
                distance[j] = Math.min(replaced, Math.min(distance[j], distance[j - 1]) + 1);
            }
        }
        return distance[to.length()];
    }
}
