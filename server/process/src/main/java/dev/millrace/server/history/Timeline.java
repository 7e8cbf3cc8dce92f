package dev.millrace.server.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the latest samples of some subjects in rings of a fixed size. A subject that a sample lacks is forgotten.
 * Thread-safe.
 */
public final class Timeline {

    /**
     * The samples of a subject, oldest first.
     *
     * @param series a value for each time; null where it is unknown
     */
    public record Samples(long[] timesMs, Map<String, List<@Nullable Float>> series) {}

    private record Subject(long firstSample, Map<String, float[]> rings) {}

    private final long[] timesMs;
    private final int subjectsMax;
    private final Map<String, Subject> subjects = new HashMap<>();
    private long samples;

    /** @param subjectsMax further subjects are not recorded until others have gone */
    Timeline(int samplesMax, int subjectsMax) {
        this.timesMs = new long[samplesMax];
        this.subjectsMax = subjectsMax;
    }

    /** @param figures by subject and by the name of the figure */
    synchronized void add(long nowMs, Map<String, Map<String, Double>> figures) {
        int slot = slot(samples);
        // The times ascend also when the clock is set back.
        timesMs[slot] = samples == 0 ? nowMs : Math.max(nowMs, timesMs[slot(samples - 1)] + 1);
        subjects.keySet().retainAll(figures.keySet());
        figures.forEach((name, values) -> {
            if (subjects.size() < subjectsMax || subjects.containsKey(name)) {
                put(subjects.computeIfAbsent(name, key -> new Subject(samples, new TreeMap<>())), slot, values);
            }
        });
        samples++;
    }

    private void put(Subject subject, int slot, Map<String, Double> values) {
        subject.rings().values().forEach(ring -> ring[slot] = Float.NaN);
        values.forEach((figure, value) ->
                subject.rings().computeIfAbsent(figure, key -> newRing())[slot] = value.floatValue());
    }

    private float[] newRing() {
        float[] ring = new float[timesMs.length];
        Arrays.fill(ring, Float.NaN);
        return ring;
    }

    /** Returns no samples for an unknown subject. */
    synchronized Samples of(String name) {
        Subject subject = subjects.getOrDefault(name, new Subject(samples, Map.of()));
        long first = Math.max(subject.firstSample(), samples - timesMs.length);
        long[] times = new long[(int) (samples - first)];
        Arrays.setAll(times, i -> timesMs[slot(first + i)]);
        Map<String, List<@Nullable Float>> series = new TreeMap<>();
        subject.rings().forEach((figure, ring) -> {
            List<@Nullable Float> values = new ArrayList<>();
            for (int i = 0; i < times.length; i++) {
                float value = ring[slot(first + i)];
                values.add(Float.isNaN(value) ? null : value);
            }
            series.put(figure, values);
        });
        return new Samples(times, series);
    }

    private int slot(long sample) {
        return (int) (sample % timesMs.length);
    }
}
