package dev.millrace.connector.elasticsearch.source;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.connector.elasticsearch.cluster.RefusedException;
import dev.millrace.connector.elasticsearch.cluster.Rest;
import dev.millrace.connector.elasticsearch.cluster.TooLargeException;
import dev.millrace.connector.elasticsearch.source.reading.PageSize;
import dev.millrace.connector.elasticsearch.source.reading.Position;
import dev.millrace.connector.elasticsearch.source.reading.Searches;
import dev.millrace.connector.elasticsearch.source.reading.Shard;
import dev.millrace.rows.Printable;
import dev.millrace.rows.contract.problem.Code;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the requests for a shard, and keeps their responses small whatever the sizes of its documents. One thread. */
final class ShardClient {

    private static final Logger LOG = LoggerFactory.getLogger(ShardClient.class);

    private static final String KEEP_ALIVE = "2m";
    private static final String EXCLUDE_VECTORS = "exclude_vectors";
    private static final Map<String, String> COMPLETE = Map.of("allow_partial_search_results", "false");

    /** The target size of a page. A page is discarded at twice that size. */
    private static final int PAGE_BYTES = 2 << 20;

    /**
     * The documents of a page.
     *
     * @param isLast whether the round has no more
     */
    record Hits(List<JsonNode> documents, boolean isLast) {}

    private final Shard shard;
    private final Rest rest;
    private final PageSize size;
    private final int documentBytesMax;

    /** From version 9.2 on, a search leaves vectors out unless it asks for them. Versions before 8.19 refuse the question. */
    private boolean asksForVectors = true;

    ShardClient(Shard shard, ElasticsearchSourceConfig config, Rest rest) {
        this.shard = shard;
        this.rest = rest;
        this.size = new PageSize(config.batchRows(), PAGE_BYTES);
        this.documentBytesMax = config.documentBytesMax();
    }

    /** Returns null while the index has no mapping for the field. */
    @Nullable
    String type(String field) throws IOException {
        JsonNode types = rest.send("GET", Rest.path(shard.target(), "_field_caps"), Map.of("fields", field), null)
                .json()
                .path("fields")
                .path(field);
        return types.isEmpty() ? null : types.fieldNames().next();
    }

    JsonNode mapping() throws IOException {
        return rest.mapping(shard.index(), shard.target());
    }

    /** Returns the hits of a search without sources in this shard. */
    List<JsonNode> searchShard(JsonNode search) throws IOException {
        Map<String, String> parameters = Map.of("preference", preference(), "allow_partial_search_results", "false");
        return hits(rest.send("POST", Rest.path(shard.target(), "_search"), parameters, search));
    }

    /** Returns the hits of a search without sources in all shards of the index. */
    List<JsonNode> searchIndex(JsonNode search) throws IOException {
        return hits(rest.send("POST", Rest.path(shard.target(), "_search"), COMPLETE, search));
    }

    /** Returns whether the index, alias or data stream has no document that the query selects. */
    boolean isSourceEmpty(@Nullable JsonNode query) throws IOException {
        ObjectNode search = JsonNodeFactory.instance
                .objectNode()
                .put("size", 1)
                .put("_source", false)
                .put("terminate_after", 1);
        return hits(rest.send(
                        "POST",
                        Rest.path(shard.source(), "_search"),
                        COMPLETE,
                        query == null ? search : search.set("query", query)))
                .isEmpty();
    }

    String openPointInTime() throws IOException {
        Map<String, String> parameters = Map.of("keep_alive", KEEP_ALIVE, "preference", preference());
        return rest.send("POST", Rest.path(shard.target(), "_pit"), parameters, null)
                .json()
                .path("id")
                .asText();
    }

    /** The point in time ends by itself if this fails. */
    void close(String pit) {
        try {
            rest.send(
                    "DELETE",
                    "/_pit",
                    Map.of(),
                    JsonNodeFactory.instance.objectNode().put("id", pit));
        } catch (IOException | RuntimeException e) {
            LOG.debug("Point in time not closed: index={} error={}", shard.index(), e.toString());
        }
    }

    /**
     * Returns the next documents of a round.
     *
     * @throws ConnectException when the next document alone is too large
     */
    Hits page(Searches all, String pit, @Nullable Position after, Position last) throws IOException {
        while (size.documents() > 1) {
            int documents = size.documents();
            try {
                // One more document tells whether this is the last page.
                List<JsonNode> hits = fetch(all.page(pit, KEEP_ALIVE, after, last, documents + 1), 2 * PAGE_BYTES);
                hits.removeIf(hit -> all.position(hit).isLaterChange(last));
                return new Hits(hits.subList(0, Math.min(documents, hits.size())), hits.size() <= documents);
            } catch (TooLargeException e) {
                size.shrink();
            } catch (IOException e) {
                size.shrink(); // The page may have been too much for the cluster.
                throw e;
            }
        }
        return single(all, pit, after, last);
    }

    private Hits single(Searches all, String pit, @Nullable Position after, Position last) throws IOException {
        JsonNode withoutSources = all.page(pit, KEEP_ALIVE, after, last, 2).put("_source", false);
        List<JsonNode> next = hits(rest.send("POST", "/_search", COMPLETE, withoutSources));
        next.removeIf(hit -> all.position(hit).isLaterChange(last));
        if (next.isEmpty()) {
            return new Hits(next, true);
        }
        try {
            return new Hits(fetch(all.page(pit, KEEP_ALIVE, after, last, 1), documentBytesMax), next.size() == 1);
        } catch (TooLargeException e) {
            throw Code.ROW_TOO_LARGE
                    .of(
                            "index {}: document {} is too large for a task that may read {} bytes at once; leave it out with the"
                                    + " setting query, lower {tasks.max}, or give the worker a larger heap",
                            shard.index(),
                            Printable.line(next.get(0).path("_id").asText()),
                            documentBytesMax)
                    .toException(e);
        }
    }

    private List<JsonNode> fetch(ObjectNode search, int bytesMax) throws IOException {
        if (asksForVectors) {
            search.putObject("_source").put(EXCLUDE_VECTORS, false);
        }
        try {
            Rest.Answer answer = rest.send("POST", "/_search", COMPLETE, search, bytesMax);
            List<JsonNode> hits = hits(answer);
            size.received(hits.size(), answer.bytes());
            return hits;
        } catch (RefusedException e) {
            if (!asksForVectors || !e.mentions(EXCLUDE_VECTORS)) {
                throw e;
            }
            asksForVectors = false;
            return fetch(search.without("_source"), bytesMax);
        }
    }

    private String preference() {
        return "_shards:" + shard.number();
    }

    /** A response with errors of single shards would leave out documents. */
    private static List<JsonNode> hits(Rest.Answer answer) throws IOException {
        if (answer.json().path("timed_out").asBoolean()
                || answer.json().path("_shards").path("failed").asInt() > 0) {
            throw new IOException("a search was incomplete");
        }
        List<JsonNode> hits = new ArrayList<>();
        answer.json().path("hits").path("hits").forEach(hits::add);
        return hits;
    }
}
