package dev.millrace.operations.cluster;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.ToIntFunction;

/** Splits the names of a large cluster into requests of a moderate size, in no particular order. */
public final class Chunks {
    static final int SIZE = 500;

    private Chunks() {}

    public static <T> List<List<T>> of(Collection<T> items) {
        return of(items, item -> 1, SIZE);
    }

    /** Limits the sum of the weights in a chunk. A heavier item gets a chunk to itself. */
    static <T> List<List<T>> of(Collection<T> items, ToIntFunction<T> weight, int weightMax) {
        List<T> all = new ArrayList<>(items);
        if (all.size() > SIZE) {
            // Numbered names have neighboring hash codes, and Kafka's messages take cubic time to index such a run.
            Collections.shuffle(all, new Random(0));
        }
        List<List<T>> chunks = new ArrayList<>();
        int room = 0;
        for (T item : all) {
            int needed = weight.applyAsInt(item);
            if (chunks.isEmpty() || needed > room) {
                chunks.add(new ArrayList<>());
                room = weightMax;
            }
            chunks.get(chunks.size() - 1).add(item);
            room -= needed;
        }
        return chunks;
    }
}
