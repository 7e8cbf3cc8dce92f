package dev.millrace.rows.contract;

import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The figures of target tables that a worker and a sink task tell each other, by topic. Thread-safe. */
public final class TargetFigures {
    private volatile @Nullable Map<String, Long> freshness;
    private volatile Set<String> connectors = Set.of();
    private volatile Map<String, Long> rows = Map.of();
    private volatile LongSupplier gatheringMs = () -> 0;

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

    /** Returns the names of all connectors that exist on the workers. */
    public Set<String> connectors() {
        return connectors;
    }

    public void setConnectors(Set<String> names) {
        connectors = names;
    }

    public Map<String, Long> rows() {
        return rows;
    }

    public void setRows(Map<String, Long> counts) {
        rows = Map.copyOf(counts);
    }

    /** Returns for how long the sink has held rows that readers can't see yet, as in an open file; 0 without such rows. */
    public long gatheringMs() {
        return gatheringMs.getAsLong();
    }

    /** @param ageMs called on any thread */
    public void setGathering(LongSupplier ageMs) {
        gatheringMs = ageMs;
    }
}
