package dev.millrace.streams.state;

import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Reads a store of one value per key through two of its methods. */
public record KeyValueReader(
        String name, boolean isGlobal, IntFunction<List<Object>> keys, Function<Object, @Nullable Object> values)
        implements StoreReader {

    @Override
    public Kind kind() {
        return Kind.KEY_VALUE;
    }

    @Override
    public List<Object> someKeys(int keysMax) {
        return keys.apply(keysMax);
    }

    @Override
    public Rows read(Object key, int rowsMax) {
        return Rows.of(values.apply(key));
    }
}
