package dev.millrace.connector.datagen.source.description;

import org.apache.commons.rng.UniformRandomProvider;
import org.apache.commons.rng.core.source64.SplitMix64;

/**
 * The inputs of the current record. Each generator has its own random numbers, derived from the seed, its path and the record's
 * number. So any record can be computed alone, and a new field leaves the others as they were. Not thread-safe.
 */
final class Context {

    private final long seed;
    private long number;
    private long nowMs;

    /** Counts records, so that the same number twice in a row also restarts the random numbers. */
    private long generation;

    Context(long seed) {
        this.seed = seed;
    }

    void moveTo(long recordNumber, long timeMs) {
        number = recordNumber;
        nowMs = timeMs;
        generation++;
    }

    long number() {
        return number;
    }

    long nowMs() {
        return nowMs;
    }

    UniformRandomProvider randomFor(YamlValue generator) {
        long pathSeed = generator.path().chars().asLongStream().reduce(seed, Context::mix);
        return new UniformRandomProvider() {
            private SplitMix64 numbers = new SplitMix64(pathSeed);
            private long seededGeneration;

            @Override
            public long nextLong() {
                if (seededGeneration != generation) {
                    numbers = new SplitMix64(mix(pathSeed, number));
                    seededGeneration = generation;
                }
                return numbers.nextLong();
            }
        };
    }

    private static long mix(long state, long value) {
        return new SplitMix64(new SplitMix64(state).nextLong() ^ value).nextLong();
    }
}
