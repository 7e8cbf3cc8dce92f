package dev.millrace.rows;

import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/** Finds the intended name for a misspelt one. Upper and lower case are equal. */
public final class NearestName {

    private NearestName() {}

    /** Returns the candidate with the fewest edits, if they are few enough for a typing error. */
    public static Optional<String> of(String name, Collection<String> candidates) {
        return within(Math.max(2, name.length() / 3), name, candidates);
    }

    /** Returns the candidate with the fewest edits, however many they are. */
    public static Optional<String> among(String name, Collection<String> candidates) {
        return within(Integer.MAX_VALUE, name, candidates);
    }

    /** Returns the candidate with the fewest edits, if they are at most {@code editsMax}. */
    public static Optional<String> within(int editsMax, String name, Collection<String> candidates) {
        String wanted = name.toLowerCase(Locale.ROOT);
        String nearest = null;
        long fewest = editsMax + 1L;
        for (String candidate : candidates.stream().sorted().toList()) {
            if (Math.abs(name.length() - candidate.length()) >= fewest) {
                continue;
            }
            int edits = edits(wanted, candidate.toLowerCase(Locale.ROOT));
            if (edits < fewest) {
                nearest = candidate;
                fewest = edits;
            }
        }
        return Optional.ofNullable(nearest);
    }

    /** Returns the Levenshtein distance. A library for it would be copied into each plugin. */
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
