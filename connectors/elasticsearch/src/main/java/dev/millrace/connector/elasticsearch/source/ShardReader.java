package dev.millrace.connector.elasticsearch.source;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.millrace.connector.elasticsearch.cluster.Rest;
import dev.millrace.connector.elasticsearch.source.mapping.Findings;
import dev.millrace.connector.elasticsearch.source.reading.IncrementingField;
import dev.millrace.connector.elasticsearch.source.reading.PageSize;
import dev.millrace.connector.elasticsearch.source.reading.Position;
import dev.millrace.connector.elasticsearch.source.reading.Searches;
import dev.millrace.connector.elasticsearch.source.reading.Shard;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.http.ContentTooLongException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a shard in rounds. A round finds the last document to read, waits until all documents before it are searchable, and reads
 * pages up to it from a point in time. After an error, the next call goes on after the last page. One thread.
 */
public final class ShardReader {

    private static final Logger LOG = LoggerFactory.getLogger(ShardReader.class);

    private static final String KEEP_ALIVE = "2m";
    private static final long PAGE_BYTES = 4L << 20;

    /** The number of pages after which other shards have their turn. */
    private static final int PAGES_MAX = 50;

    /** Receives pages, and waits while there is no room for them. */
    interface Pages {
        void accept(Page page) throws InterruptedException;
    }

    private final Shard shard;
    private final ElasticsearchSourceConfig config;
    private final Rest rest;
    private final RecordMaker records;
    private final PageSize size;

    private @Nullable Searches searches;
    /** The last document that was read. */
    private @Nullable Position position;
    /** The last document of the round; null between two rounds. */
    private @Nullable Position end;

    private long dueAtMs;
    private boolean isCaughtUp;

    /** @param position the last document that was read; null for none */
    public ShardReader(Shard shard, ElasticsearchSourceConfig config, Rest rest, @Nullable Position position) {
        this.shard = shard;
        this.config = config;
        this.rest = rest;
        this.position = position;
        this.records = new RecordMaker(shard, config);
        this.size = new PageSize(config.batchRows(), PAGE_BYTES);
    }

    Shard shard() {
        return shard;
    }

    /** Returns the time of the next call of {@link #read}. */
    long dueAtMs() {
        return dueAtMs;
    }

    /** Returns whether all documents of the last round have been read. */
    boolean isCaughtUp() {
        return isCaughtUp;
    }

    /** Sets the time of the next try after an error. */
    void retryAt(long timeMs) {
        dueAtMs = timeMs;
    }

    /** Leaves the index alone until the next search for indexes, as it is deleted, closed or without the field. */
    void suspend(long nowMs) {
        isCaughtUp = true;
        dueAtMs = nowMs + config.indexPollIntervalMs();
    }

    /**
     * Reads the pages that are due.
     *
     * @throws ConnectException in one line, when the task has to fail
     */
    void read(long nowMs, Pages pages) throws IOException, InterruptedException {
        Searches all = searches == null ? searches() : searches;
        searches = all;
        if (all == null) {
            suspend(nowMs);
            return;
        }
        Position last = end;
        if (last == null) {
            last = last(all, nowMs);
            if (last == null) {
                finishRound(nowMs);
                return;
            }
            isCaughtUp = false;
            end = last;
            dueAtMs = all.hasClock() ? nowMs : nowMs + config.delayMs();
            if (dueAtMs > nowMs) {
                return;
            }
        }
        if (readPages(all, last, pages)) {
            end = null;
            finishRound(nowMs);
        }
    }

    private void finishRound(long nowMs) {
        isCaughtUp = true;
        dueAtMs = nowMs + config.pollIntervalMs();
    }

    /** Returns null while the index has no mapping for the incrementing field. */
    private @Nullable Searches searches() throws IOException {
        String name = config.field();
        if (name == null) {
            return new Searches(shard, null, config.query());
        }
        JsonNode types = rest.send("GET", Rest.path(shard.target(), "_field_caps"), Map.of("fields", name), null)
                .json()
                .path("fields")
                .path(name);
        if (types.isEmpty()) {
            LOG.warn("Index has no such field, and nothing is read from it: index={} field={}", shard.index(), name);
            return null;
        }
        try {
            return new Searches(
                    shard, new IncrementingField(name, types.fieldNames().next()), config.query());
        } catch (IllegalArgumentException e) {
            throw new ConnectException("index " + shard.index() + ": " + e.getMessage(), e);
        }
    }

    private @Nullable Position last(Searches all, long nowMs) throws IOException {
        JsonNode hit = hits(rest.send(
                        "POST",
                        Rest.path(shard.target(), "_search"),
                        Map.of("preference", preference(), "allow_partial_search_results", "false"),
                        all.last(position, nowMs - config.delayMs())))
                .path(0);
        if (hit.isMissingNode()) {
            return null;
        }
        Position last = all.position(hit);
        return last.isAfter(position) ? last : null;
    }

    private String preference() {
        return "_shards:" + shard.number();
    }

    /** A response with errors of single shards would leave out documents. */
    private static JsonNode hits(Rest.Answer answer) throws IOException {
        if (answer.json().path("timed_out").asBoolean()
                || answer.json().path("_shards").path("failed").asInt() > 0) {
            throw new IOException("a search was incomplete");
        }
        return answer.json().path("hits").path("hits");
    }

    /** Returns whether the round is finished. */
    private boolean readPages(Searches all, Position last, Pages pages) throws IOException, InterruptedException {
        String pit = rest.send(
                        "POST",
                        Rest.path(shard.target(), "_pit"),
                        Map.of("keep_alive", KEEP_ALIVE, "preference", preference()),
                        null)
                .json()
                .path("id")
                .asText();
        try {
            if (records.needsMapping()) {
                // After the point in time is open, so that each of its documents is covered.
                records.mapping(rest.send("GET", Rest.path(shard.target(), "_mapping"), Map.of(), null)
                        .json()
                        .path(shard.index())
                        .path("mappings"));
            }
            for (int page = 1; page <= PAGES_MAX; page++) {
                int documents = size.documents();
                // One more document tells whether this is the last page.
                List<JsonNode> hits = search(all, all.page(pit, KEEP_ALIVE, position, last, documents + 1), last);
                boolean isLast = hits.size() <= documents;
                if (!hits.isEmpty()) {
                    pages.accept(new Page(
                            records(all, isLast ? hits : hits.subList(0, documents)), isLast || page == PAGES_MAX));
                }
                if (isLast) {
                    return true;
                }
            }
            return false;
        } finally {
            close(pit);
        }
    }

    /** Returns the documents of a page that belong to the round. */
    private List<JsonNode> search(Searches all, JsonNode search, Position last) throws IOException {
        try {
            Rest.Answer answer = rest.send("POST", "/_search", Map.of("allow_partial_search_results", "false"), search);
            List<JsonNode> hits = new ArrayList<>();
            hits(answer).forEach(hits::add);
            size.received(hits.size(), answer.bytes());
            hits.removeIf(hit -> all.position(hit).isLaterChange(last));
            return hits;
        } catch (ContentTooLongException e) {
            if (size.shrink()) {
                throw e;
            }
            throw new ConnectException(
                    "index " + shard.index() + " has a document that is too large to receive: " + e.getMessage(), e);
        }
    }

    private List<SourceRecord> records(Searches all, List<JsonNode> hits) {
        List<SourceRecord> converted = new ArrayList<>(hits.size());
        Findings findings = new Findings();
        for (JsonNode hit : hits) {
            converted.add(records.record(hit, all.position(hit), findings));
        }
        String message = findings.message();
        if (message != null) {
            throw new ConnectException("index " + shard.index() + ": " + message);
        }
        position = all.position(hits.get(hits.size() - 1));
        return converted;
    }

    /** The point in time ends by itself if this fails. */
    private void close(String pit) {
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
}
