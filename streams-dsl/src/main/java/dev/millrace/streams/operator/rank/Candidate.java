package dev.millrace.streams.operator.rank;

import dev.millrace.streams.kstream.Windowed;
import dev.millrace.streams.state.ChangelogFormat;
import java.util.Comparator;

/** A row with its deserialized value, which only the comparator sees. */
record Candidate(RowId id, byte[] bytes, Object key, Object value) {

    /** The heap that a candidate takes in its group besides key and value. */
    private static final int OVERHEAD_BYTES = 320;

    static Candidate read(RowId id, byte[] value, ChangelogFormat format) {
        return new Candidate(id, value, format.readKey(id.key().get()), format.readValue(value));
    }

    /** Returns a total order: by value, then by key. */
    static Comparator<Candidate> bestFirst(Comparator<Object> values) {
        return (one, other) -> {
            int order = values.compare(one.value, other.value);
            if (order == 0) {
                order = compareKeys(one.key, other.key);
            }
            return order != 0 ? order : one.id.compareTo(other.id);
        };
    }

    /** Returns an estimate. Key and value are in memory as bytes and as objects. */
    long heapBytes() {
        return OVERHEAD_BYTES + 3L * (id.key().get().length + bytes.length);
    }

    /** Compares by the natural order, if the keys have one. */
    @SuppressWarnings("unchecked") // The keys of a table have one type.
    private static int compareKeys(Object one, Object other) {
        if (one instanceof Windowed<?> first && other instanceof Windowed<?> second) {
            int order = compareKeys(first.key(), second.key());
            return order != 0
                    ? order
                    : Long.compare(first.window().start(), second.window().start());
        }
        return one instanceof Comparable<?> ? ((Comparable<Object>) one).compareTo(other) : 0;
    }
}
