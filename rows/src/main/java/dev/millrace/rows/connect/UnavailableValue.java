package dev.millrace.rows.connect;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.millrace.rows.contract.batch.ColumnVector;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Recognises Debezium's default placeholder for a long value that an update has left unchanged, and that the database's
 * log therefore lacks. Written as a value, it would replace the real one.
 */
public final class UnavailableValue {

    /** Goes on from a field's name, for a sink that can't leave the field as it is. */
    public static final String REASON = "is Debezium's placeholder for an unavailable value;"
            + " set REPLICA IDENTITY FULL on the source's table, or use Debezium's reselect post processor";

    private static final String TEXT = "__debezium_unavailable_value";
    private static final String HSTORE_JSON = "{\"" + TEXT + "\":\"" + TEXT + "\"}";
    private static final ByteBuffer BYTES = ByteBuffer.wrap(TEXT.getBytes(US_ASCII));
    private static final String UUID_TEXT =
            UUID.nameUUIDFromBytes(TEXT.getBytes(US_ASCII)).toString();

    private UnavailableValue() {}

    /** Returns whether a field's value is the placeholder: as text, bytes, an array or a map. */
    public static boolean is(@Nullable Object value) {
        if (ValueText.isCommonScalar(value)) {
            return isScalar(value);
        }
        if (value instanceof List<?> list) {
            return list.size() == 1 ? isScalar(list.get(0)) || UUID_TEXT.equals(list.get(0)) : isCodes(list);
        }
        if (value instanceof Map<?, ?> map) {
            return map.size() == 1 && map.keySet().stream().allMatch(TEXT::equals);
        }
        return isScalar(value);
    }

    /** Returns whether one of the first values of a column is the placeholder. */
    public static boolean isIn(ColumnVector column, int rows) {
        for (int row = 0; row < rows && column.type().hasBytes(); row++) {
            int length = column.length(row);
            if ((length == TEXT.length() || length == HSTORE_JSON.length()) && isScalar(column.get(row))) {
                return true;
            }
        }
        return false;
    }

    private static boolean isScalar(@Nullable Object value) {
        if (value instanceof String text) {
            return text.equals(TEXT) || text.equals(HSTORE_JSON);
        }
        if (value instanceof byte[] bytes) {
            return bytes.length == TEXT.length() && BYTES.equals(ByteBuffer.wrap(bytes));
        }
        return value instanceof ByteBuffer buffer && BYTES.equals(buffer);
    }

    /** An array of numbers has the placeholder's bytes as its elements. */
    private static boolean isCodes(List<?> list) {
        if (list.size() != TEXT.length()) {
            return false;
        }
        for (int i = 0; i < list.size(); i++) {
            if (!(list.get(i) instanceof Number code) || code.longValue() != TEXT.charAt(i)) {
                return false;
            }
        }
        return true;
    }
}
