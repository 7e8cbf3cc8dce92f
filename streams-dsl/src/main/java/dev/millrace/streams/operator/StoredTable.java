package dev.millrace.streams.operator;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.kstream.Windowed;
import dev.millrace.streams.plan.StoreSpec;
import dev.millrace.streams.state.StateEntry;
import dev.millrace.streams.state.TaskStore;
import dev.millrace.streams.state.table.KeyRange;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A table whose rows are the entries of a store. Its changes go downstream when the store sends them. */
public abstract class StoredTable extends TableOperator {

    protected final TaskStore store;

    @SuppressWarnings("this-escape") // The store sends no change before the task runs.
    protected StoredTable(OperatorSetup setup, StoreSpec spec) {
        super(setup);
        this.store = setup.openStore(spec);
        store.feed((entry, value, before) -> forwardChange(keyOf(entry), value, before, entry.timestampMs()));
    }

    /** Returns the key of an entry's row. */
    protected Object keyOf(StateEntry entry) {
        return store.key(entry);
    }

    /** Returns the entry of a row's key, or null. */
    protected @Nullable StateEntry entryOf(Object key) {
        return store.find(key, StateEntry.NO_WINDOW);
    }

    /** Sets the value of a row without a window. Null deletes it. */
    protected final void put(Object key, @Nullable Object value, long timestampMs) {
        store.update(store.findOrAdd(key, StateEntry.NO_WINDOW), value, timestampMs);
    }

    /** Adds a record to the aggregate of an entry, whose event time is that of its newest record. */
    protected final void fold(Fold fold, StateEntry entry, Object key, Object value, long timestampMs) {
        Object before = store.value(entry);
        long newestMs = before == null ? timestampMs : Math.max(timestampMs, entry.timestampMs());
        store.update(entry, fold.apply(key, value, before), newestMs);
    }

    @Override
    public boolean sendOldValues(boolean required) {
        store.keepValuesBeforeChange();
        return true;
    }

    @Override
    public TableLookup lookup() {
        return key -> {
            StateEntry entry = entryOf(key);
            Object value = entry == null ? null : store.value(entry);
            return entry == null || value == null ? null : new TableLookup.Found(value, entry.timestampMs());
        };
    }

    @Override
    public List<KeyScan> keyScans() {
        return List.of(new KeyScan() {
            private byte @Nullable [] position = KeyRange.ALL.from();

            @Override
            public boolean advance(int keysMax, Consumer<Object> action) {
                position = store.scan(requireNonNull(position), keysMax, entry -> action.accept(keyOf(entry)));
                return position != null;
            }
        });
    }

    @Override
    protected void keepOldValues() {
        store.keepValuesBeforeChange();
    }

    @Override
    protected PendingChanges.@Nullable Pending cachedChange(Object key) {
        StateEntry entry = store.hasUnsent() ? entryOf(key) : null;
        return entry == null || !store.isUnsent(entry)
                ? null
                : new PendingChanges.Pending(store.sentValue(entry), entry.timestampMs(), true);
    }

    @Override
    protected Object identityOf(Object key) {
        return store.spec().isWindowed() && key instanceof Windowed<?> windowed
                ? new Windowed<>(store.identityOf(windowed.key()), windowed.window())
                : store.identityOf(key);
    }
}
