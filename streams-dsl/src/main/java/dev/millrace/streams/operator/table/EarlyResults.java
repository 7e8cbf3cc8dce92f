package dev.millrace.streams.operator.table;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The last results of a join for the rows whose changes have not all arrived. There are none after a flush, so they need no changelog. Between
 * flushes their number is in proportion to the changes in the caches upstream.
 */
final class EarlyResults {

    private static final int SWEEP_SIZE_MIN = 1024;

    private final Map<Object, Early> byIdentity = new LinkedHashMap<>();
    private int sweepSize = SWEEP_SIZE_MIN;

    /**
     * A result that was sent.
     *
     * @param result null for a deletion
     * @param provisional whether it relies on a change that may never arrive
     */
    record Early(Object key, @Nullable Object result, long timestampMs, boolean provisional) {}

    boolean isEmpty() {
        return byIdentity.isEmpty();
    }

    @Nullable
    Early get(Object identity) {
        return byIdentity.get(identity);
    }

    void put(Object identity, Early early) {
        byIdentity.put(identity, early);
    }

    /** Sweeps if the number has doubled, which keeps the work per result constant. */
    void maybeSweep(Predicate<Early> settled) {
        if (byIdentity.size() >= sweepSize) {
            sweep(settled, () -> false);
        }
    }

    /** Forgets the results that are settled. Returns false if the time was up before. */
    boolean sweep(Predicate<Early> settled, BooleanSupplier timeIsUp) {
        for (Iterator<Early> results = byIdentity.values().iterator(); results.hasNext(); ) {
            if (settled.test(results.next())) {
                results.remove();
            }
            if (results.hasNext() && timeIsUp.getAsBoolean()) {
                return false;
            }
        }
        sweepSize = Math.max(SWEEP_SIZE_MIN, 2 * byIdentity.size());
        return true;
    }
}
