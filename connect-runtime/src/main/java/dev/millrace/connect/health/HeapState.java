package dev.millrace.connect.health;

import org.jspecify.annotations.Nullable;

/**
 * Decides how short of memory a process is, from a sample of its garbage collectors each second and from its errors. It counts samples
 * and not time, so a machine that is paused amid a collection adds only one. It allocates nothing. One thread.
 */
public final class HeapState {
    /** A level lasts this long after its last sign, since the timeouts that it has caused show later. */
    static final long CALM_MS = 20_000;

    /** The old generation takes two thirds of the heap. With fewer live objects, slow collections have another cause. */
    private static final double CROWDED_SHARE = 0.6;

    /** With more live objects, a thread has met an error or soon will. */
    private static final double FULL_SHARE = 0.95;

    private static final int SAMPLES = 60;

    /** From the best to the worst. */
    public enum Level {
        ROOMY,
        /** Collections took much of the last seconds. That explains a stall, but is no trouble by itself. */
        TIGHT,
        /** A thread has run out of memory. The other threads may still work. */
        EXHAUSTED,
        /** Collections go on taking the time that the parts need. */
        THRASHING
    }

    /**
     * The collectors' counts since the start of the process.
     *
     * @param liveShare the part of the heap that was in use after the last collection of each generation
     */
    public record Sample(long atMs, long collectingMs, double liveShare) {}

    private long tightUntilMs;
    private long exhaustedUntilMs;
    private long thrashingUntilMs;
    private @Nullable Sample last;

    /** The share of each sample's time that went into collections of a crowded heap, the newest first. */
    private final double[] strains = new double[SAMPLES];

    public void onSample(Sample sample) {
        Sample before = last == null ? sample : last;
        last = sample;
        long collectingMs = sample.collectingMs - before.collectingMs;
        double share = Math.min(1, (double) collectingMs / Math.max(1, sample.atMs - before.atMs));
        System.arraycopy(strains, 0, strains, 1, SAMPLES - 1);
        strains[0] = sample.liveShare >= CROWDED_SHARE ? share : 0;
        // Work that allocates slowly may crawl for hours with half of its time in collections.
        if (meanStrain(20) >= 0.7 || meanStrain(SAMPLES) >= 0.4) {
            thrashingUntilMs = sample.atMs + CALM_MS;
        }
        if (collectingMs > 0 && sample.liveShare >= FULL_SHARE) {
            onError(sample.atMs);
        }
        if (meanStrain(5) >= 0.4) {
            tightUntilMs = sample.atMs + CALM_MS;
        }
    }

    /** Notes an {@link OutOfMemoryError}. */
    public void onError(long nowMs) {
        exhaustedUntilMs = nowMs + CALM_MS;
    }

    /** @param nowMs 0 or more, on the clock of the samples */
    public Level level(long nowMs) {
        if (nowMs < thrashingUntilMs) {
            return Level.THRASHING;
        }
        if (nowMs < exhaustedUntilMs) {
            return Level.EXHAUSTED;
        }
        return nowMs < tightUntilMs ? Level.TIGHT : Level.ROOMY;
    }

    private double meanStrain(int samples) {
        double sum = 0;
        for (int i = 0; i < samples; i++) {
            sum += strains[i];
        }
        return sum / samples;
    }
}
