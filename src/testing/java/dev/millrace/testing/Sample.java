package dev.millrace.testing;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * Chooses the cases of a suite that repeats the same assertions with further seeds or databases. The profile {@code all} runs every
 * case. Other builds run a sample, which is the same each time unless {@code -Dseed} is set.
 */
public final class Sample {

    private static final boolean WHOLE = Boolean.getBoolean("millrace.all");
    private static final long SEED = Long.getLong("seed", 1);

    private Sample() {}

    /** Returns whether this build runs every case. */
    public static boolean isWhole() {
        return WHOLE;
    }

    /** Returns {@code count} of the cases, or all of them in the profile {@code all}. */
    public static <T> List<T> of(int count, Collection<T> cases) {
        List<T> drawn = new ArrayList<>(cases);
        if (WHOLE) {
            return drawn;
        }
        Collections.shuffle(drawn, new Random(SEED));
        return drawn.subList(0, count);
    }
}
