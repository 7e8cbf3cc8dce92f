package dev.millrace.connector.elasticsearch;

import dev.millrace.connector.elasticsearch.cluster.RefusedException;
import dev.millrace.connector.elasticsearch.cluster.Rest;
import dev.millrace.connector.elasticsearch.source.ElasticsearchSourceConfig;
import dev.millrace.connector.elasticsearch.source.IndexLookup;
import dev.millrace.connector.elasticsearch.source.Page;
import dev.millrace.connector.elasticsearch.source.ShardReader;
import dev.millrace.connector.elasticsearch.source.ShardScheduler;
import dev.millrace.connector.elasticsearch.source.reading.Origin;
import dev.millrace.connector.elasticsearch.source.reading.Position;
import dev.millrace.connector.elasticsearch.source.reading.Shard;
import dev.millrace.connector.elasticsearch.task.Warnings;
import dev.millrace.connector.support.ReadAhead;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.SourceEvent;
import dev.millrace.rows.contract.TableSourceTask;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.source.TransactionContext;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Returns the documents of its shards. {@link #read} returns no event when all documents that the last searches found have been
 * returned, and an empty batch of rows while there may be more.
 */
public final class ElasticsearchSourceTask extends TableSourceTask {

    private static final Logger LOG = LoggerFactory.getLogger(ElasticsearchSourceTask.class);

    /** Workers stop and pause a task between two polls. */
    private static final long POLL_MS = 500;

    private final ReadAhead<Page> pages = new ReadAhead<>(1);
    private @Nullable Rest client;
    private volatile List<String> topics = List.of();

    /** Starts reading after the last documents whose records are stored. The cluster may be unavailable. */
    @Override
    public void start(Map<String, String> settings) {
        ElasticsearchSourceConfig config = new ElasticsearchSourceConfig(settings);
        boolean compares = Mirror.compares(settings, mirrorCluster());
        List<Shard> shards = compares ? presentShards(config) : config.shards();
        Rest rest = new Rest(config.connection());
        Warnings warnings = new Warnings();
        List<ShardReader> readers = shards.stream()
                .map(shard -> reader(shard, config, rest, warnings))
                .toList();
        client = rest;
        topics = compares ? shards.stream().map(config::topic).distinct().toList() : List.of();
        pages.start(
                config.connector() + "-read",
                new ShardScheduler(pages, readers, config.connection().retries(), warnings, contact()));
    }

    /** The connector's list may be a minute old, and a mirror would delete the documents of a shard that it lacks. */
    private static List<Shard> presentShards(ElasticsearchSourceConfig config) {
        try (Rest lookup = new Rest(config.connection())) {
            return new IndexLookup(lookup, config.indexes()).findWhole();
        } catch (IOException e) {
            String message = "the indexes can't be listed: " + e.getMessage();
            throw e instanceof RefusedException refused && !refused.isTemporary()
                    ? new ConnectException(message, e)
                    : new RetriableException(message, e);
        }
    }

    @Override
    public boolean isCaughtUp() {
        return pages.isCaughtUp();
    }

    @Override
    public boolean wantsCommits() {
        return false;
    }

    @Override
    public List<String> topics() {
        return topics;
    }

    private ShardReader reader(Shard shard, ElasticsearchSourceConfig config, Rest rest, Warnings warnings) {
        OffsetStorageReader offsets = context.offsetStorageReader();
        Map<String, Object> offset = offsets.offset(shard.partition());
        boolean hasField = config.field() != null;
        try {
            Position position = offset == null ? null : Position.of(offset, shard.uuid(), hasField);
            if (offset != null && position == null) {
                LOG.info(
                        "Index was deleted and created again, and is read from its beginning: index={}", shard.index());
            }
            var reader = new ShardReader(
                    shard, config, rest, position, Origin.of(shard, hasField, offsets::offsets), warnings);
            if (config.describesEmpty()
                    && shard.number() == 0
                    && offset == null
                    && offsets.offset(shard.descriptionPartition()) == null) {
                reader.describeIfEmpty();
            }
            return reader;
        } catch (IllegalArgumentException e) {
            throw Code.STALE_OFFSETS
                    .of(
                            "index {}: {}; {} after a change of {incrementing.field.name}",
                            shard.index(),
                            Problem.from(e),
                            Term.START_AGAIN.as("delete the connector's offsets"))
                    .toException(e);
        }
    }

    @Override
    public List<SourceEvent> read() throws InterruptedException {

        Page page = pages.poll(POLL_MS);
        if (page == null) {
            return pages.isCaughtUp() ? List.of() : List.of(new SourceEvent.Rows(List.of()));
        }
        TransactionContext transactions = context.transactionContext();
        if (transactions != null && page.endsTransaction()) {
            transactions.commitTransaction(page.records().get(page.records().size() - 1));
        }
        return List.of(new SourceEvent.Rows(page.records()));
    }

    @Override
    public void stop() {
        pages.close();
        pages.awaitEnd();
        if (client != null) {
            client.closeOrWarn();
        }
    }
}
