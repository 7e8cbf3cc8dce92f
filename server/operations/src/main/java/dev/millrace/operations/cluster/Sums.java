package dev.millrace.operations.cluster;

import java.util.Collection;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Adds figures that may be unknown. */
public final class Sums {
    private Sums() {}

    /** Returns the sum; null if a part is unknown, since a partial sum would look like the whole. */
    public static <T> @Nullable Long of(Collection<T> parts, Function<T, @Nullable Long> figure) {
        long sum = 0;
        for (T part : parts) {
            Long value = figure.apply(part);
            if (value == null) {
                return null;
            }
            sum += value;
        }
        return sum;
    }
}
