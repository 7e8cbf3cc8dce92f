package dev.millrace.streams.state;

import dev.millrace.streams.kstream.Window;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads a store of one task for a person, with its uncommitted changes. It changes no row. Any thread may ask for name and kind; only the task's thread may read. */
public interface StoreReader {

    enum Kind {
        KEY_VALUE,
        WINDOW,
        SESSION
    }

    /** @param window null in a store of one value per key */
    record Row(@Nullable Window window, Object value) {}

    /** @param complete false if the key may have earlier windows */
    record Rows(List<Row> rows, boolean complete) {

        /** Returns the value of a key without windows, or no row for null. */
        public static Rows of(@Nullable Object value) {
            return new Rows(value == null ? List.of() : List.of(new Row(null, value)), true);
        }
    }

    String name();

    Kind kind();

    /** Returns whether each instance has all rows. */
    default boolean isGlobal() {
        return false;
    }

    /** Returns the keys of some rows, without their windows; none if the store is empty. A key may occur once for each window. */
    List<Object> someKeys(int keysMax);

    /**
     * Returns the rows of a key, the latest window first.
     *
     * @param key of the class of a stored key
     */
    Rows read(Object key, int rowsMax);
}
