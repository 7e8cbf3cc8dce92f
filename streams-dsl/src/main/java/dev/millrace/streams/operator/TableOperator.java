package dev.millrace.streams.operator;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** An operator whose result is a table. Later operators state their needs while the task is built. */
public abstract class TableOperator extends Operator {

    private final List<TableOperator> parents;

    /** The change that is being forwarded; the key is null between changes. */
    private @Nullable Object sendingKey;

    private @Nullable Object sendingBefore;
    private long sendingMs;

    protected TableOperator(OperatorSetup setup) {
        super(setup);
        this.parents = setup.parentTables();
    }

    /**
     * Requests the old value with each change, and returns whether the changes will have it.
     *
     * @param required false for an operator that only saves needless deletions with them
     */
    public abstract boolean sendOldValues(boolean required);

    public abstract TableLookup lookup();

    /** Returns new scans that together list at least the keys of all rows. A table that has a store of its rows overrides this method. */
    public List<KeyScan> keyScans() {
        return parents.stream().flatMap(parent -> parent.keyScans().stream()).toList();
    }

    /**
     * Returns a time such that, once the table is flushed, it sends no further change of a row whose window ends at or before it. The time is
     * negative if there is none. A table that closes windows or holds changes back overrides this method.
     */
    public long closeTimeMs() {
        long earliestMs = parents.isEmpty() ? EventClock.UNKNOWN : Long.MAX_VALUE;
        for (TableOperator parent : parents) {
            earliestMs = Math.min(earliestMs, parent.closeTimeMs());
        }
        return earliestMs;
    }

    /** Returns the changes that a lookup shows before they arrive. A table that computes its lookups from other tables overrides this method. */
    public PendingChanges pendingChanges() {
        keepOldValues();
        return new PendingChanges() {
            @Override
            @SuppressWarnings("ReferenceEquality")
            public @Nullable Pending find(Object key) {
                Object sending = sendingKey;
                return sending != null && (sending == key || identityOf(sending).equals(identityOf(key)))
                        ? new Pending(sendingBefore, sendingMs, false)
                        : cachedChange(key);
            }

            @Override
            public Object identityOf(Object key) {
                return TableOperator.this.identityOf(key);
            }
        };
    }

    /** Returns a lookup of the rows as they were last sent. Unlike a cached value, each of them is followed by a change when it ends. */
    public final TableLookup sentRows() {
        TableLookup rows = lookup();
        PendingChanges changes = pendingChanges();
        return key -> {
            PendingChanges.Pending pending = changes.find(key);
            if (pending == null) {
                return rows.find(key);
            }
            return pending.before() == null ? null : new TableLookup.Found(pending.before(), pending.timestampMs());
        };
    }

    /** Adds the old value to each change, without an effect on which changes are sent. */
    protected void keepOldValues() {
        sendOldValues(true);
    }

    /** Returns the row as it was last sent if a cache holds a change of it, else null. */
    protected PendingChanges.@Nullable Pending cachedChange(Object key) {
        return null;
    }

    /** Implements {@link PendingChanges#identityOf}. */
    protected Object identityOf(Object key) {
        return key;
    }

    @Override
    protected final void forwardChange(Object key, @Nullable Object value, @Nullable Object before, long timestampMs) {
        sendingKey = key;
        sendingBefore = before;
        sendingMs = timestampMs;
        super.forwardChange(key, value, before, timestampMs);
        sendingKey = null;
    }

    /** Rejects the record of a stream. Operators that make a table from a stream override this method. */
    @Override
    public void process(Object key, Object value, long timestampMs) {
        throw new IllegalStateException("Operator " + name + " accepts only the changes of a table");
    }
}
