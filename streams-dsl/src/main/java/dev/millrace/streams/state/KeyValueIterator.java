package dev.millrace.streams.state;

import dev.millrace.streams.kstream.KeyValue;
import java.util.Iterator;

/** Reads rows as they were when it was opened; the store may be changed meanwhile. Close it before the processor's method returns. */
public interface KeyValueIterator<K, V> extends Iterator<KeyValue<K, V>>, AutoCloseable {

    /** Returns the key of the next row, and stays before that row. */
    K peekNextKey();

    @Override
    void close();
}
