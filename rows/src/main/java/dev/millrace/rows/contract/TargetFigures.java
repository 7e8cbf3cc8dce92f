package dev.millrace.rows.contract;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The figures of target tables that a worker and a sink task tell each other, by topic. Thread-safe. */
public final class TargetFigures {
    private volatile @Nullable Map<String, Long> freshness;
    private volatile Map<String, Long> rows = Map.of();

    /**
     * Returns the time of the source's state that each table shows, in milliseconds since 1970. A table that lacks rows is left out.
     *
     * @return null if the worker does not watch this sink's tables, and so needs no rows either
     */
    public @Nullable Map<String, Long> freshness() {
        return freshness;
    }

    public void setFreshness(@Nullable Map<String, Long> times) {
        freshness = times;
    }

    public Map<String, Long> rows() {
        return rows;
    }

    public void setRows(Map<String, Long> counts) {
        rows = Map.copyOf(counts);
    }
}
