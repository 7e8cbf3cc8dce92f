package dev.millrace.connector.jdbc.source.scan;

import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Waits for a delay, then for the end of the transactions that are open at that moment. Later ones don't hold it up. */
public final class TransactionBarrier {

    private final Supplier<List<OpenTransaction>> open;
    private final InstantSource clock;
    private final long listAtMs;
    private @Nullable Set<String> awaited;
    private long listedAtMs;

    public TransactionBarrier(Supplier<List<OpenTransaction>> open, long delayMs, InstantSource clock) {
        this.open = open;
        this.clock = clock;
        this.listAtMs = clock.millis() + delayMs;
    }

    /** Looks at the open transactions, and returns whether the wait is over. */
    boolean tryPass() {
        if (awaited == null) {
            if (clock.millis() < listAtMs) {
                return false;
            }
            awaited = openFor(0);
            listedAtMs = clock.millis();
        } else if (!awaited.isEmpty()) {
            awaited.retainAll(openFor(clock.millis() - listedAtMs));
        }
        return awaited.isEmpty();
    }

    /** Names the cause of a scan's wait; null during the delay. */
    @Nullable
    String cause() {
        if (awaited == null) {
            return null;
        }
        return awaited.isEmpty() ? "an uncommitted row" : String.join(", ", awaited);
    }

    private Set<String> openFor(long ageMsMin) {
        return open.get().stream()
                .filter(transaction -> transaction.ageMsMax() == null || transaction.ageMsMax() >= ageMsMin)
                .map(OpenTransaction::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
