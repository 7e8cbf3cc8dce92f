package dev.millrace.streams.operator.window;

import dev.millrace.streams.state.segment.SegmentedStore;
import dev.millrace.streams.state.segment.TimedRow;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Writes the rows of a store, and combines the changes of each row for the operators downstream until a flush, in the order of their last
 * changes. Without a cache, each change goes downstream at once, and each record ends with a flush.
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
        store.change(change.before, change.after);
        if (dirtyMax == 0) {
            downstream.accept(change);
            return;
        }
        Change earlier = dirty.remove(change.id);
        TimedRow before = earlier == null ? change.before : earlier.before;
        if (before != null || change.after != null) {
            dirty.put(
                    change.id,
                    earlier == null ? change : new Change(change.id, before, change.after, change.timestampMs));
        }
    }

    /** Returns the change of a row that waits to go downstream, or null. */
    @Nullable
    Change unsent(Id id) {
        return dirty.get(id);
    }

    void afterRecord() {
        if (dirtyMax == 0 || dirty.size() > dirtyMax) {
            flush(() -> false);
        }
    }

    /** Returns false if the time was up before all changes were sent. */
    boolean flush(BooleanSupplier timeIsUp) {
        store.flush();
        for (Iterator<Change> changes = dirty.values().iterator(); changes.hasNext(); ) {
            Change change = changes.next();
            changes.remove();
            downstream.accept(change);
            if (timeIsUp.getAsBoolean()) {
                break;
            }
        }
        return dirty.isEmpty();
    }
}
