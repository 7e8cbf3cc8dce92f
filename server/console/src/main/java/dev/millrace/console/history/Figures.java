package dev.millrace.console.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Samples of some figures, oldest first.
 *
 * @param series by the name of the figure; a value for each time, or null where it is unknown
 */
public record Figures(List<Long> timesMs, Map<String, List<@Nullable Float>> series) {

    /** @param series with NaN for an unknown value */
    public static Figures of(long[] timesMs, Map<String, float[]> series) {
        Map<String, List<@Nullable Float>> lists = new TreeMap<>();
        series.forEach((name, values) -> {
            List<@Nullable Float> list = new ArrayList<>(values.length);
            for (float value : values) {
                list.add(Float.isNaN(value) ? null : value);
            }
            lists.put(name, list);
        });
        return new Figures(Arrays.stream(timesMs).boxed().toList(), lists);
    }
}
