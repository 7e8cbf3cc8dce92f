package dev.millrace.connector.jdbc.source.scan;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The values by which a scan sorts a row, each a Long or a String. Only the database knows their order. Rows with equal keys
 * are a group; without key columns, all rows are one group.
 */
public record Key(List<Object> values) {

    /** The position before all rows, and the key of rows without key columns. */
    public static final Key NONE = new Key(List.of());

    public static Key of(Object... values) {
        return new Key(List.of(values));
    }

    /** Compares without the iterators of the generated method, since each row is compared with the next. */
    @Override
    public boolean equals(@Nullable Object other) {
        if (!(other instanceof Key key) || key.values.size() != values.size()) {
            return false;
        }
        for (int i = values.size() - 1; i >= 0; i--) {
            if (!values.get(i).equals(key.values.get(i))) {
                return false;
            }
        }
        return true;
    }

    @Override
    public int hashCode() {
        return values.hashCode();
    }

    public boolean isEmpty() {
        return values.isEmpty();
    }

    boolean isNumber() {
        return single() instanceof Long;
    }

    /** Returns whether both keys are whole numbers, and this is the next one. */
    boolean follows(Key other) {
        return single() instanceof Long own && other.single() instanceof Long previous && own - 1 == previous;
    }

    /** Returns whether both keys are whole numbers, and this is the lower one. */
    boolean isBelow(Key other) {
        return single() instanceof Long own && other.single() instanceof Long higher && own < higher;
    }

    private @Nullable Object single() {
        return values.size() == 1 ? values.get(0) : null;
    }
}
