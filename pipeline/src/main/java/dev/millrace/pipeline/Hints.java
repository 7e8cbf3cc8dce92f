package dev.millrace.pipeline;

import dev.millrace.rows.NearestName;
import java.util.Collection;

/** Phrases the hints of error messages. */
public final class Hints {

    private Hints() {}

    /** Returns a hint at the most similar known name, or an empty text. */
    public static String didYouMean(String name, Collection<String> known) {
        return NearestName.of(name, known)
                .map(near -> " (did you mean '" + near + "'?)")
                .orElse("");
    }
}
