package dev.millrace.rows.value;

import dev.millrace.rows.ValueException;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Fills the maps that decoders read. */
public final class MapEntries {

    private MapEntries() {}

    /** Adds an entry. A second, different value for a key would replace the first without a word, so it is refused. */
    public static void add(Map<@Nullable Object, @Nullable Object> map, @Nullable Object key, @Nullable Object value)
            throws ValueException {
        int size = map.size();
        Object earlier = map.put(key, value);
        if (map.size() == size) {
            requireSame(earlier, value);
        }
    }

    public static void requireSame(@Nullable Object earlier, @Nullable Object later) throws ValueException {
        if (!Objects.deepEquals(earlier, later)) {
            throw new ValueException("has two values under one name: remove one");
        }
    }
}
