package dev.millrace.connector.elasticsearch.source.reading;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The place of a document in its shard. Documents are ordered by the incrementing field, and by sequence number where its value is
 * the same. A sequence number belongs to one change of one document of the shard.
 *
 * @param value the value of the incrementing field: a number, or text; null without such a field
 */
public record Position(@Nullable Object value, long seqNo) {

    private static final String VALUE = "value";
    private static final String SEQ_NO = "seq_no";
    private static final String UUID = "uuid";

    /** Returns the source offset of a document. */
    public Map<String, Object> toOffset(Shard shard) {
        return value == null
                ? Map.of(SEQ_NO, seqNo, UUID, shard.uuid())
                : Map.of(VALUE, value, SEQ_NO, seqNo, UUID, shard.uuid());
    }

    /**
     * Returns the position in a source offset; null if it belongs to a deleted index of the same name.
     *
     * @param hasField whether there is an incrementing field
     * @throws IllegalArgumentException for an offset of another kind
     */
    public static @Nullable Position of(Map<String, ?> offset, @Nullable String uuid, boolean hasField) {
        Map<String, Object> left = new HashMap<>(offset);
        Object value = left.remove(VALUE);
        Object seqNo = left.remove(SEQ_NO);
        Object index = left.remove(UUID);
        boolean isComplete = hasField ? value instanceof Number || value instanceof String : value == null;
        if (!left.isEmpty() || !isComplete || !(seqNo instanceof Number || (seqNo == null && hasField))) {
            throw new IllegalArgumentException(
                    hasField
                            ? "expected an offset such as {\"value\": 17}, with a value of incrementing.field.name; not "
                                    + offset
                            : "expected an offset such as {\"seq_no\": 17}, as there is no incrementing.field.name; not "
                                    + offset);
        }
        if (index != null && uuid != null && !index.equals(uuid)) {
            return null;
        }
        // Without a sequence number, all documents with the value follow.
        return new Position(whole(value), seqNo == null ? -1 : ((Number) seqNo).longValue());
    }

    /**
     * Returns whether a document that a search has found from another position on is after that position. The search includes
     * documents with the same value.
     */
    public boolean isAfter(@Nullable Position start) {
        return start == null || !Objects.equals(value, start.value) || seqNo > start.seqNo;
    }

    /** Returns whether this is a later change with the same value. */
    public boolean isLaterChange(Position other) {
        return Objects.equals(value, other.value) && seqNo > other.seqNo;
    }

    /** Converters return whole numbers as one of several types. */
    private static @Nullable Object whole(@Nullable Object value) {
        return value instanceof Integer || value instanceof Short || value instanceof Byte
                ? (Object) ((Number) value).longValue()
                : value;
    }
}
