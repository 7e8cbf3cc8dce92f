package dev.millrace.streams.operator.window;

import dev.millrace.streams.kstream.Window;
import dev.millrace.streams.state.StoreReader;
import dev.millrace.streams.state.segment.SegmentedStore;
import dev.millrace.streams.state.segment.TimedCursor;
import dev.millrace.streams.state.segment.TimedRow;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Reads the store of an aggregate by sessions or sliding windows. */
record SegmentedReader(String name, Kind kind, SegmentedStore store, Function<TimedRow, Window> windows)
        implements StoreReader {

    @Override
    public List<Object> someKeys(int keysMax) {
        var keys = new ArrayList<>();
        try (TimedCursor stored = store.all()) {
            for (TimedRow row = stored.next(); row != null && keys.size() < keysMax; row = stored.next()) {
                keys.add(store.key(row));
            }
        }
        return keys;
    }

    @Override
    public Rows read(Object key, int rowsMax) {
        var rows = new ArrayList<Row>();
        try (TimedCursor stored = store.ofKey(store.keyBytes(key), 0, Long.MAX_VALUE, false)) {
            TimedRow row = stored.next();
            for (; row != null && rows.size() < rowsMax; row = stored.next()) {
                rows.add(new Row(windows.apply(row), store.value(row)));
            }
            return new Rows(rows, row == null);
        }
    }
}
