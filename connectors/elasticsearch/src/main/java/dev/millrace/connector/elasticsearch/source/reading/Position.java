package dev.millrace.connector.elasticsearch.source.reading;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * The place of a document in its shard. Documents are ordered by the incrementing field, and by sequence number where its value is
 * the same. A shrunken shard has each sequence number once for every shard that it was made of, so ids tell the rest apart.
 *
 * @param value the value of the incrementing field: a number, or text; null without such a field
 * @param ids the documents with this value and sequence number that have been read; empty for all
 */
public record Position(@Nullable Object value, long seqNo, List<String> ids) {

    /** The number of shards of the index, for the reader of an index that succeeds it. */
    static final String SHARDS = "shards";

    private static final String VALUE = "value";
    private static final String SEQ_NO = "seq_no";
    private static final String IDS = "ids";
    private static final String UUID = "uuid";

    public Position(@Nullable Object value, long seqNo) {
        this(value, seqNo, List.of());
    }

    /** Returns the source offset of a document. */
    public Map<String, Object> toOffset(Shard shard) {
        Map<String, Object> offset = new HashMap<>(8);
        if (value != null) {
            offset.put(VALUE, value);
        }
        offset.put(SEQ_NO, seqNo);
        offset.put(UUID, shard.uuid());
        offset.put(SHARDS, (long) shard.count());
        StringJoiner text = new StringJoiner(",");
        ids.forEach(id -> text.add(URLEncoder.encode(id, UTF_8)));
        offset.put(IDS, text.toString());
        return offset;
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
        Object ids = left.remove(IDS);
        Object index = left.remove(UUID);
        left.remove(SHARDS);
        boolean isComplete = hasField ? value instanceof Number || value instanceof String : value == null;
        if (!left.isEmpty() || !isComplete || !(seqNo instanceof Number || (seqNo == null && hasField))) {
            String example = hasField ? "{\"value\": 17}, with a value of " : "{\"seq_no\": 17}, as there is no ";
            Term field = Term.setting("incrementing.field.name");
            throw Problem.of(Code.STALE_OFFSETS, "expected an offset such as " + example, field, "; not " + offset)
                    .inside(IllegalArgumentException::new);
        }
        if (index != null && uuid != null && !index.equals(uuid)) {
            return null;
        }
        // Without a sequence number, all documents with the value follow.
        return seqNo == null
                ? new Position(whole(value), -1)
                : new Position(whole(value), ((Number) seqNo).longValue(), ids(ids));
    }

    private static List<String> ids(@Nullable Object text) {
        return text == null || text.equals("")
                ? List.of()
                : Arrays.stream(text.toString().split(","))
                        .map(id -> URLDecoder.decode(id, UTF_8))
                        .toList();
    }

    /** Returns the position of a reader that has read this document after another one. */
    public Position following(@Nullable Position before) {
        if (before == null || !isTiedWith(before)) {
            return this;
        }
        List<String> all = new ArrayList<>(before.ids);
        all.addAll(ids);
        return new Position(value, seqNo, all);
    }

    /**
     * Returns whether a document that a search has found from another position on is after that position. The search includes
     * documents with the same value.
     */
    public boolean isAfter(@Nullable Position start) {
        if (start == null || !Objects.equals(value, start.value)) {
            return true;
        }
        return seqNo == start.seqNo ? !start.ids.isEmpty() && !start.ids.containsAll(ids) : seqNo > start.seqNo;
    }

    /** Returns whether this is a later change with the same value. */
    public boolean isLaterChange(Position other) {
        return Objects.equals(value, other.value) && seqNo > other.seqNo;
    }

    boolean isTiedWith(Position other) {
        return seqNo == other.seqNo && Objects.equals(value, other.value);
    }

    /** Returns the highest sequence number up to which all documents with the value have been read. */
    long completeSeqNo() {
        return ids.isEmpty() ? seqNo : seqNo - 1;
    }

    /** Converters return whole numbers as one of several types. */
    private static @Nullable Object whole(@Nullable Object value) {
        return value instanceof Integer || value instanceof Short || value instanceof Byte
                ? (Object) ((Number) value).longValue()
                : value;
    }
}
