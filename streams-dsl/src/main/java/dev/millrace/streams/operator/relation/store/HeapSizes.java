package dev.millrace.streams.operator.relation.store;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Estimates the heap that pending rows take, in bytes. */
public final class HeapSizes {

    /** An entry of a linked map, with a small object as its key and another as its value. */
    public static final int MAP_ENTRY = 144;

    /** An array without its elements, or a reference with a boxed number, a time or the head of a text. */
    private static final int OBJECT = 40;

    private HeapSizes() {}

    /** Returns the size of a row with its values; 0 for null. */
    public static long of(@Nullable Object @Nullable [] row) {
        if (row == null) {
            return 0;
        }
        long bytes = OBJECT;
        for (Object value : row) {
            bytes += OBJECT + ofContents(value);
        }
        return bytes;
    }

    /** Returns the part of a value's size that differs between values of its type. */
    public static long ofContents(@Nullable Object value) {
        if (value instanceof String text) {
            return 2L * text.length();
        } else if (value instanceof byte[] array) {
            return array.length;
        } else if (value instanceof BigDecimal number) {
            return number.precision() / 2;
        } else if (value == null || value instanceof Number) {
            return 0; // Spares numbers the slower instanceof of interfaces.
        } else if (value instanceof List<?> list) {
            return of(list.toArray());
        } else if (value instanceof Map<?, ?> map) {
            return of(map.keySet().toArray()) + of(map.values().toArray());
        }
        return 0;
    }
}
