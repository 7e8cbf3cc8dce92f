package dev.millrace.console.cluster;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** Splits the names of a large cluster into requests of a moderate size, in no particular order. */
public final class Chunks {
    static final int SIZE = 500;

    private Chunks() {}

    public static <T> List<List<T>> of(Collection<T> items) {
        List<T> all = new ArrayList<>(items);
        if (all.size() > SIZE) {
            // Numbered names have neighboring hash codes, and Kafka's messages take cubic time to index such a run.
            Collections.shuffle(all, new Random(0));
        }
        List<List<T>> chunks = new ArrayList<>();
        for (int from = 0; from < all.size(); from += SIZE) {
            chunks.add(all.subList(from, Math.min(all.size(), from + SIZE)));
        }
        return chunks;
    }
}
