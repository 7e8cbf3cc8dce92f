package dev.millrace.streams.operator.window;

import dev.millrace.streams.kstream.Window;
import dev.millrace.streams.state.StateEntry;
import dev.millrace.streams.state.StoreReader;
import dev.millrace.streams.state.StoredWindows;
import dev.millrace.streams.state.TaskStore;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;

/**
 * Reads the store of an aggregate by tumbling, hopping or calendar windows.
 *
 * @param windows returns the window with a stored start
 */
record WindowReader(TaskStore store, LongFunction<Window> windows) implements StoreReader {

    /** The store is ordered by window, so each window costs a search, during which the task waits. */
    private static final int SEARCHED_WINDOWS_MAX = 10_000;

    @Override
    public String name() {
        return store.spec().name();
    }

    @Override
    public Kind kind() {
        return Kind.WINDOW;
    }

    @Override
    public List<Object> someKeys(int keysMax) {
        return store.someKeys(keysMax);
    }

    @Override
    public Rows read(Object key, int rowsMax) {
        StoredWindows stored = store.byWindow();
        var rows = new ArrayList<Row>();
        long startMs = stored.lastBefore(Long.MAX_VALUE);
        for (int left = SEARCHED_WINDOWS_MAX; startMs != StoredWindows.NONE && left > 0; left--) {
            StateEntry entry = store.find(key, startMs);
            Object value = entry == null ? null : store.value(entry);
            if (value != null) {
                if (rows.size() == rowsMax) {
                    break;
                }
                rows.add(new Row(windows.apply(startMs), value));
            }
            startMs = stored.lastBefore(startMs);
        }
        return new Rows(rows, startMs == StoredWindows.NONE);
    }
}
