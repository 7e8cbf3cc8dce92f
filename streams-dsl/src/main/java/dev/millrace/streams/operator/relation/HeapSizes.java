package dev.millrace.streams.operator.relation;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Estimates the heap that pending rows take, in bytes. */
final class HeapSizes {

    /** An entry of a linked map, with a small object as its key and another as its value. */
    static final int MAP_ENTRY = 144;

    /** An array without its elements, or a reference with a boxed number, a time or the head of a text. */
    private static final int OBJECT = 40;

    private HeapSizes() {}

    /** Returns the size of a row with its values; 0 for null. */
    static long of(@Nullable Object @Nullable [] row) {
        if (row == null) {
            return 0;
        }
        long bytes = OBJECT;
        for (Object value : row) {
            bytes += OBJECT;
            if (value instanceof String text) {
                bytes += 2L * text.length();
            } else if (value instanceof byte[] array) {
                bytes += array.length;
            } else if (value instanceof List<?> list) {
                bytes += of(list.toArray());
            }
        }
        return bytes;
    }
}
