package dev.millrace.streams.operator.window;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.state.SegmentedStore;
import dev.millrace.streams.state.TimedRow;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Writes the rows of a store, and combines the changes of each row until a flush. They go to the changelog then, and downstream too unless
 * there is no cache: without one, each change goes downstream at once, and each record ends with a flush.
 */
final class RowChanges {

    /** Identifies a row of the store. */
    record Id(Bytes key, long timeMs, long qualifier) {

        static Id of(TimedRow row) {
            return new Id(Bytes.wrap(row.key()), row.timeMs(), row.qualifier());
        }
    }

    /** A row as it was last sent and as it is; null where it is absent. */
    record Change(
            Id id, @Nullable TimedRow before, @Nullable TimedRow after, long timestampMs) {}

    private final SegmentedStore store;
    private final int dirtyMax;
    private final Consumer<Change> downstream;
    private final Map<Id, Change> dirty = new LinkedHashMap<>();
    private boolean logged = true;

    /**
     * Creates the writer of a store.
     *
     * @param dirtyMax the number of changed rows to combine; 0 for none
     */
    RowChanges(SegmentedStore store, int dirtyMax, Consumer<Change> downstream) {
        this.store = store;
        this.dirtyMax = dirtyMax;
        this.downstream = downstream;
    }

    void apply(Change change) {
        if (change.after != null) {
            store.putUnlogged(change.after);
        } else if (change.before != null) {
            store.removeUnlogged(change.before);
        }
        Change earlier = dirty.get(change.id);
        TimedRow before = earlier == null ? change.before : earlier.before;
        if (before == null && change.after == null) {
            dirty.remove(change.id);
        } else {
            dirty.put(
                    change.id,
                    earlier == null ? change : new Change(change.id, before, change.after, change.timestampMs));
        }
        logged = false;
        if (dirtyMax == 0) {
            downstream.accept(change);
        }
    }

    /** Returns the change of a row that waits to go downstream, or null. */
    @Nullable
    Change unsent(Id id) {
        return dirtyMax == 0 ? null : dirty.get(id);
    }

    void afterRecord() {
        if (dirty.size() > dirtyMax) {
            flush(() -> false);
        }
    }

    /** Returns false if the time was up before all changes were sent. */
    boolean flush(BooleanSupplier timeIsUp) {
        if (!logged) {
            log();
            logged = true;
        }
        for (Iterator<Change> changes = dirty.values().iterator(); changes.hasNext(); ) {
            Change change = changes.next();
            changes.remove();
            if (dirtyMax > 0) {
                downstream.accept(change);
                if (timeIsUp.getAsBoolean()) {
                    break;
                }
            }
        }
        return dirty.isEmpty();
    }

    /** Writes tombstones last: without a transaction, a crash must not keep the deletion of a session and lose the session that replaces it. */
    private void log() {
        for (Change change : dirty.values()) {
            if (change.after != null) {
                store.log(change.after);
            }
        }
        for (Change change : dirty.values()) {
            if (change.after == null) {
                store.logDeletion(requireNonNull(change.before));
            }
        }
    }
}
