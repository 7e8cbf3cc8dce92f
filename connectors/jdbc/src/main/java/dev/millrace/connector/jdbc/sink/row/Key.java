package dev.millrace.connector.jdbc.sink.row;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The driver's values for the columns of a key. Whole numbers and decimals are compared by their numeric value, so 1, 1L and the decimal 1.0 are equal. */
public final class Key {

    private static final Object NULL = new Object();

    private final List<Object> values;
    private final List<Object> compared;

    Key(List<Object> values) {
        this.values = values;
        this.compared = values.stream().map(Key::comparable).toList();
    }

    /** Returns the key that consists of the first {@code count} values of a row. Any of these values may be null. */
    static Key of(@Nullable Object[] row, int count) {
        return new Key(IntStream.range(0, count)
                .mapToObj(i -> Objects.requireNonNullElse(row[i], NULL))
                .toList());
    }

    public List<Object> values() {
        return values;
    }

    static boolean isSame(@Nullable Object one, @Nullable Object other) {
        return Objects.deepEquals(one, other)
                || (one != null && other != null && comparable(one).equals(comparable(other)));
    }

    private static Object comparable(Object value) {
        if (value instanceof byte[] bytes) {
            return ByteBuffer.wrap(bytes);
        }
        if (value instanceof Object[] array) {
            return of(array, array.length);
        }
        if (value instanceof BigDecimal decimal) {
            return decimal.stripTrailingZeros();
        }
        return value instanceof Number number && !(value instanceof Double || value instanceof Float)
                ? BigDecimal.valueOf(number.longValue()).stripTrailingZeros()
                : value;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Key key && compared.equals(key.compared);
    }

    @Override
    public int hashCode() {
        return compared.hashCode();
    }
}
