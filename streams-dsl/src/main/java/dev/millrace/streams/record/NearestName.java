package dev.millrace.streams.record;

import java.util.Collection;
import java.util.Comparator;
import java.util.TreeSet;

/** Finds the name that a wrong one was probably meant to be. */
public final class NearestName {

    private NearestName() {}

    /** Returns the nearest of the known names; empty if there are none. */
    public static String of(String name, Collection<String> known) {
        return new TreeSet<>(known)
                .stream()
                        .min(Comparator.comparingInt(candidate -> distance(name, candidate)))
                        .orElse("");
    }

    /** Returns the number of letters to insert, delete or replace. */
    private static int distance(String one, String other) {
        int[] above = new int[other.length() + 1];
        for (int column = 0; column <= other.length(); column++) {
            above[column] = column;
        }
        for (int row = 1; row <= one.length(); row++) {
            int[] current = new int[other.length() + 1];
            current[0] = row;
            for (int column = 1; column <= other.length(); column++) {
                int changed = above[column - 1] + (one.charAt(row - 1) == other.charAt(column - 1) ? 0 : 1);
                current[column] = Math.min(changed, Math.min(above[column], current[column - 1]) + 1);
            }
            above = current;
        }
        return above[other.length()];
    }
}
