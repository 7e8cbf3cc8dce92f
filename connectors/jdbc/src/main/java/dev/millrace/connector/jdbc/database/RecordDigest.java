package dev.millrace.connector.jdbc.database;

import dev.millrace.rows.contract.batch.SchemaAndRows;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the values of some records, in any order. Digests are stored, so the hash must never change.
 *
 * @param hash the sum of the values' hashes
 */
public record RecordDigest(long count, long hash) {

    public static final RecordDigest EMPTY = new RecordDigest(0, 0);

    public static RecordDigest of(@Nullable Object value) {
        return new RecordDigest(1, hash(value));
    }

    public static RecordDigest ofAll(SchemaAndRows values) {
        long sum = 0;
        for (int row = 0; row < values.rows().size(); row++) {
            sum += hash(values.value(row));
        }
        return new RecordDigest(values.rows().size(), sum);
    }

    /** Returns the hash that a list of the first texts has. */
    public static long hashOfTexts(@Nullable String[] texts, int count) {
        long hash = 4;
        for (int i = 0; i < count; i++) {
            String text = texts[i];
            hash = mix(hash, text == null ? 0 : hashOfText(text));
        }
        return hash;
    }

    public RecordDigest plus(RecordDigest other) {
        return new RecordDigest(count + other.count, hash + other.hash);
    }

    /** Returns null for any other text than that of {@link #text}. */
    public static @Nullable RecordDigest parse(@Nullable String text) {
        if (text == null || !text.matches("\\d{1,18}:\\p{XDigit}{1,16}")) {
            return null;
        }
        int colon = text.indexOf(':');
        return new RecordDigest(
                Long.parseLong(text.substring(0, colon)), Long.parseUnsignedLong(text.substring(colon + 1), 16));
    }

    public String text() {
        return count + ":" + Long.toHexString(hash);
    }

    @SuppressWarnings("JavaUtilDate") // Connect's logical types are java.util.Date by contract.
    private static long hash(@Nullable Object value) {
        if (value == null) {
            return 0;
        }
        if (value instanceof Struct struct) {
            long hash = 1;
            List<Field> fields = struct.schema().fields();
            for (int i = 0; i < fields.size(); i++) {
                hash = mix(hash, hash(struct.get(fields.get(i))));
            }
            return hash;
        }
        if (value instanceof Date date) {
            return mix(2, date.getTime());
        }
        if (value instanceof byte[] bytes) {
            return hash(ByteBuffer.wrap(bytes));
        }
        if (value instanceof Long || value instanceof Integer) {
            return mix(3, ((Number) value).longValue());
        }
        return value instanceof String text ? hashOfText(text) : hashOfRare(value);
    }

    private static long hashOfRare(Object value) {
        long hash = 4;
        if (value instanceof ByteBuffer bytes) {
            for (int i = bytes.position(); i < bytes.limit(); i++) {
                hash = mix(hash, bytes.get(i));
            }
        } else if (value instanceof Collection<?> elements) {
            for (Object element : elements) {
                hash = mix(hash, hash(element));
            }
        } else if (value instanceof Map<?, ?> map) {
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                hash += mix(hash(entry.getKey()), hash(entry.getValue()));
            }
        } else {
            hash = hashOfText(value.toString());
        }
        return hash;
    }

    private static long hashOfText(String text) {
        long hash = 5;
        for (int i = 0; i < text.length(); i++) {
            hash = mix(hash, text.charAt(i));
        }
        return hash;
    }

    /** A step of SplitMix64. The sum of linear hashes would stay the same when two rows exchange a value. */
    private static long mix(long hash, long value) {
        long mixed = hash * 0x9e3779b97f4a7c15L + value;
        mixed = (mixed ^ (mixed >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }
}
