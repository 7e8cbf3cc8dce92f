package dev.millrace.streams.operator.window;

import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Windowed;
import dev.millrace.streams.state.StoreReader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the store of a windowed aggregate, for test drivers and people. */
public interface WindowQueries {

    String storeName();

    StoreReader reader();

    /** Returns the stored windows of a key with their values, or for null those of all keys, in no guaranteed order. */
    List<KeyValue<Windowed<Object>, Object>> rows(@Nullable Object key);
}
