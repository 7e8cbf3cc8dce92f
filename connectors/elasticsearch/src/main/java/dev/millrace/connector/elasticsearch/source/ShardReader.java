package dev.millrace.connector.elasticsearch.source;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.connector.elasticsearch.cluster.Rest;
import dev.millrace.connector.elasticsearch.source.reading.IncrementingField;
import dev.millrace.connector.elasticsearch.source.reading.Origin;
import dev.millrace.connector.elasticsearch.source.reading.Position;
import dev.millrace.connector.elasticsearch.source.reading.Searches;
import dev.millrace.connector.elasticsearch.source.reading.Shard;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/**
 * Reads a shard in rounds. A round finds the last document to read, waits until all documents before it are searchable, and reads
 * pages up to it from a point in time. After an error, the next call goes on after the last page. One thread.
 */
public final class ShardReader {

    /** The number of pages after which other shards have their turn. */
    private static final int PAGES_MAX = 50;

    private final Shard shard;
    private final ElasticsearchSourceConfig config;
    private final ShardClient client;
    private final RecordMaker records;
    private final Consumer<Problem> warnings;

    private @Nullable Searches searches;
    private @Nullable Origin origin;
    /** The last document that was read. */
    private @Nullable Position position;
    /** The last document of the round; null between two rounds. */
    private @Nullable Position end;

    private long dueAtMs;
    private boolean isCaughtUp;
    private boolean describesEmpty;

    /**
     * @param position the last document that was read; null for none
     * @param origin null unless the shard succeeds a shard that was read
     */
    public ShardReader(
            Shard shard,
            ElasticsearchSourceConfig config,
            Rest rest,
            @Nullable Position position,
            @Nullable Origin origin,
            Consumer<Problem> warnings) {
        this.shard = shard;
        this.config = config;
        this.client = new ShardClient(shard, config, rest);
        this.records = new RecordMaker(shard, config, warnings);
        this.position = position;
        this.origin = origin;
        this.warnings = warnings;
    }

    /** Makes the first round describe an index without documents. */
    public void describeIfEmpty() {
        describesEmpty = true;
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
        if (config.isMirror()) {
            throw new RetriableException("index " + shard.index()
                    + " was deleted or closed while it was read, so all indexes are read again");
        }
        isCaughtUp = true;
        dueAtMs = nowMs + config.indexPollIntervalMs();
    }

    /**
     * Takes the step that is due: begins a round, or reads its pages.
     *
     * @param clock the time in milliseconds
     * @param pages waits while it has no room
     * @throws ConnectException in one line, when the task has to fail
     */
    void read(LongSupplier clock, Consumer<Page> pages) throws IOException {
        if (describesEmpty && client.isSourceEmpty(config.query())) {
            records.mapping(client.mapping());
            List<SourceRecord> description = records.ofEmptyIndex().stream().toList();
            if (!description.isEmpty()) {
                pages.accept(new Page(description, true));
            }
        }
        describesEmpty = false;
        Searches all = searches == null ? begin() : searches;
        searches = all;
        if (all == null) {
            suspend(clock.getAsLong());
            return;
        }
        if (end == null) {
            end = last(all, clock.getAsLong());
            if (end != null) {
                isCaughtUp = false;
                // Also for old dates: a writer that lags may still add a document before the last one.
                dueAtMs = clock.getAsLong() + config.delayMs();
                return;
            }
        } else if (!readPages(all, end, pages)) {
            return;
        }
        end = null;
        isCaughtUp = true;
        dueAtMs = clock.getAsLong() + config.pollIntervalMs();
    }

    /** Returns null while the index has no mapping for the incrementing field. */
    private @Nullable Searches begin() throws IOException {
        String name = config.field();
        IncrementingField field = null;
        if (name != null) {
            String type = client.type(name);
            if (type == null) {
                warnings.accept(Code.TABLE_MISMATCH.of(
                        "Index {} has no field {}, so nothing is read from it; check {incrementing.field.name}",
                        shard.index(),
                        name));
                return null;
            }
            try {
                field = new IncrementingField(name, type);
            } catch (IllegalArgumentException e) {
                throw new ConnectException("index " + shard.index() + ": " + e.getMessage(), e);
            }
        }
        Searches all = new Searches(shard, field, config.query());
        if (origin != null) {
            origin = confirmed(origin, all);
            position = position == null ? origin.start() : position;
        }
        return all;
    }

    private Origin confirmed(Origin stored, Searches all) throws IOException {
        List<JsonNode> hits = all.hasKnownOrder() ? client.searchIndex(all.byIds(stored.lastIds())) : List.of();
        Origin confirmed = stored.confirmedBy(hits.stream()
                .map(hit -> new Origin.Witness(all.position(hit), routing(hit)))
                .toList());
        if (position == null && confirmed.offsetCount() < stored.offsetCount()) {
            warnings.accept(Code.STALE_OFFSETS.of(
                    "Index {} succeeds {}, whose offsets don't all fit it, so documents are read again; let sinks replace records by their key",
                    shard.index(),
                    stored.name()));
        }
        return confirmed;
    }

    private static String routing(JsonNode hit) {
        return hit.path(hit.has("_routing") ? "_routing" : "_id").asText();
    }

    private @Nullable Position last(Searches all, long nowMs) throws IOException {
        List<JsonNode> hits = client.searchShard(all.last(position, nowMs));
        Position last = hits.isEmpty() ? null : all.position(hits.get(0));
        return last != null && last.isAfter(position) ? last : null;
    }

    /** Returns whether the round is finished. */
    private boolean readPages(Searches all, Position planned, Consumer<Page> pages) throws IOException {
        String pit = client.openPointInTime();
        try {
            // A document that has changed since lies behind the planned end, and a mirror would take it for deleted.
            Position last = config.isMirror() ? Objects.requireNonNullElse(last(all, dueAtMs), planned) : planned;
            if (records.needsMapping()) {
                // After the point in time is open, so that each of its documents is covered.
                records.mapping(client.mapping());
            }
            for (int page = 1; page <= PAGES_MAX; page++) {
                ShardClient.Hits hits = client.page(all, pit, position, last);
                List<SourceRecord> converted = records(all, hits.documents());
                if (!converted.isEmpty()) {
                    // The origin may have had all documents of the following pages.
                    pages.accept(new Page(converted, hits.isLast() || page == PAGES_MAX || origin != null));
                }
                if (hits.isLast()) {
                    return true;
                }
            }
            return false;
        } finally {
            client.close(pit);
        }
    }

    private List<SourceRecord> records(Searches all, List<JsonNode> hits) {
        List<RecordMaker.Placed> unread = new ArrayList<>(hits.size());
        for (JsonNode hit : hits) {
            Position own = all.position(hit);
            position = own.following(position);
            if (origin == null || !origin.hasRead(own, routing(hit))) {
                unread.add(new RecordMaker.Placed(hit, position));
            }
        }
        return records.records(unread);
    }
}
