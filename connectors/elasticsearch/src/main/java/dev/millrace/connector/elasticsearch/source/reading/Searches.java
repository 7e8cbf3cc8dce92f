package dev.millrace.connector.elasticsearch.source.reading;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Makes the searches for a shard: for the last document to read, and for pages up to it. Immutable. */
public final class Searches {

    private static final String SEQ_NO = "_seq_no";

    private final Shard shard;
    private final @Nullable IncrementingField field;
    private final @Nullable JsonNode query;

    /**
     * @param field null for the order of changes
     * @param query null for all documents
     */
    public Searches(Shard shard, @Nullable IncrementingField field, @Nullable JsonNode query) {
        this.shard = shard;
        this.field = field;
        this.query = query;
    }

    /** Returns whether positions can be compared here. Only Elasticsearch knows the order of versions. */
    public boolean hasKnownOrder() {
        return field == null || !field.type().equals("version");
    }

    /** Returns the search for the positions of documents. */
    public ObjectNode byIds(List<String> ids) {
        ObjectNode search = search(null, null, ids.size()).put("_source", false);
        addIds(search.withArray("/query/bool/filter"), ids);
        sort(search, "asc");
        return search;
    }

    /**
     * Returns the search for the last document to read now.
     *
     * @param after the last document that was read
     * @param untilMs for a date field: documents with a later time are left for another round
     */
    public ObjectNode last(@Nullable Position after, long untilMs) {
        boolean hasClock = field != null && field.isDate();
        ObjectNode search = search(after, hasClock ? new Position(untilMs, Long.MAX_VALUE) : null, 1);
        search.put("_source", false);
        sort(search, "desc");
        return search;
    }

    /**
     * Returns the search for a page.
     *
     * @param until the last document of the round
     */
    public ObjectNode page(String pit, String keepAlive, @Nullable Position after, Position until, int size) {
        ObjectNode search = search(after, until, size).put("version", true);
        search.putObject("pit").put("id", pit).put("keep_alive", keepAlive);
        sort(search, "asc").addObject().put("_shard_doc", "asc");
        if (after != null) {
            ArrayNode position = search.putArray("search_after");
            if (field != null) {
                position.addPOJO(after.value());
            }
            // The order of _shard_doc lasts only as long as the point in time.
            position.add(after.completeSeqNo()).add(Long.MAX_VALUE);
        }
        return search;
    }

    /** Reads the position from a hit of one of these searches. */
    public Position position(JsonNode hit) {
        JsonNode sort = hit.path("sort");
        List<String> id = List.of(hit.path("_id").asText());
        if (field == null) {
            return new Position(null, sort.path(0).longValue(), id);
        }
        JsonNode value = sort.path(0);
        Object plain = value.isIntegralNumber()
                ? (Object) value.longValue()
                : value.isNumber() ? (Object) value.doubleValue() : value.asText();
        return new Position(plain, sort.path(1).longValue(), id);
    }

    private ObjectNode search(@Nullable Position after, @Nullable Position until, int size) {
        ObjectNode search = JsonNodeFactory.instance.objectNode();
        search.put("size", size).put("track_total_hits", false);
        ObjectNode conditions = search.putObject("query").putObject("bool");
        if (after != null && !after.ids().isEmpty()) {
            ArrayNode read = conditions.putObject("must_not").putObject("bool").putArray("filter");
            addIds(read, after.ids());
            read.addObject().putObject("term").put(SEQ_NO, after.seqNo());
        }
        ArrayNode filters = conditions.putArray("filter");
        if (query != null) {
            filters.add(query);
        }
        if (shard.isAlias()) {
            filters.addObject().putObject("term").put("_index", shard.index());
        }
        ObjectNode range = field == null ? changes(after, until) : values(field, after, until);
        if (field != null) {
            filters.addObject().putObject("exists").put("field", field.name());
        }
        if (!range.isEmpty()) {
            filters.addObject().putObject("range").set(field == null ? SEQ_NO : field.name(), range);
        }
        return search;
    }

    private static void addIds(ArrayNode filters, List<String> ids) {
        ids.forEach(filters.addObject().putObject("ids").putArray("values")::add);
    }

    private static ObjectNode changes(@Nullable Position after, @Nullable Position until) {
        ObjectNode range = JsonNodeFactory.instance.objectNode();
        if (after != null) {
            range.put("gt", after.completeSeqNo());
        }
        if (until != null) {
            range.put("lte", until.seqNo());
        }
        return range;
    }

    private static ObjectNode values(IncrementingField field, @Nullable Position after, @Nullable Position until) {
        ObjectNode range = JsonNodeFactory.instance.objectNode();
        if (after != null) {
            range.putPOJO("gte", after.value());
        }
        if (until != null && field.isDate() && until.value() instanceof Long ms) {
            range.put("lt", ms + 1); // Includes the nanoseconds after it.
        } else if (until != null) {
            range.putPOJO("lte", until.value());
        }
        if (field.isDate() && !range.isEmpty()) {
            range.put("format", "epoch_millis");
        }
        return range;
    }

    private ArrayNode sort(ObjectNode search, String order) {
        ArrayNode sort = search.putArray("sort");
        if (field != null) {
            // Of several values, the smallest one counts.
            ObjectNode options =
                    sort.addObject().putObject(field.name()).put("order", order).put("mode", "min");
            if (field.type().equals("date_nanos")) {
                options.put("numeric_type", "date");
            }
        }
        sort.addObject().put(SEQ_NO, order);
        return sort;
    }
}
