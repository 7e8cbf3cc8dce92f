package dev.millrace.connector.elasticsearch.source;

import dev.millrace.connector.elasticsearch.cluster.Rest;
import dev.millrace.connector.elasticsearch.source.reading.Shard;
import dev.millrace.rows.contract.Contact;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks for indexes again and again on a thread of its own, and reports when there are others than before. */
public final class IndexMonitor implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(IndexMonitor.class);
    private static final long RETRY_MS = 1_000;
    private static final long CLOSE_MS = 2_000;

    private final Rest rest;
    private final IndexLookup lookup;
    private final long intervalMs;
    private final Runnable onChange;
    private final Contact contact;
    private final Thread thread;
    private final CountDownLatch firstLookup = new CountDownLatch(1);

    private volatile @Nullable List<Shard> shards;

    /** Starts the thread, which calls {@code onChange} when there are other shards than before. */
    public IndexMonitor(ElasticsearchSourceConfig config, Contact contact, Runnable onChange) {
        this.contact = contact;
        this.rest = new Rest(config.connection());
        this.lookup = new IndexLookup(rest, config.indexes());
        this.intervalMs = config.indexPollIntervalMs();
        this.onChange = onChange;
        thread = new Thread(this::run, config.connector() + "-indexes");
        thread.setDaemon(true);
        thread.start();
    }

    /** Returns the shards that were found last. Waits for the first lookup, and returns none if it takes too long. */
    public List<Shard> shards(long waitMs) {
        try {
            if (!firstLookup.await(waitMs, TimeUnit.MILLISECONDS)) {
                LOG.info("The cluster does not answer; tasks start when it does");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        List<Shard> found = shards;
        return found == null ? List.of() : found;
    }

    private void run() {
        try {
            while (true) {
                Thread.sleep(look() ? intervalMs : Math.min(intervalMs, RETRY_MS));
            }
        } catch (InterruptedException e) {
            // The connector has stopped.
        } finally {
            contact.onSuccess(this);
        }
    }

    /** Returns whether the cluster has answered. */
    private boolean look() {
        try {
            List<Shard> found = lookup.find();
            List<Shard> before = shards;
            shards = found;
            boolean isFirst = firstLookup.getCount() > 0;
            firstLookup.countDown();
            if (!isFirst && !found.equals(before)) {
                LOG.info("Indexes have changed: shards={}", found.size());
                onChange.run();
            }
            contact.onSuccess(this);
            return true;
        } catch (IOException | RuntimeException e) {
            if (!Thread.currentThread().isInterrupted()) {
                LOG.info("Indexes can't be listed, and the source tries again: {}", e.toString());
                contact.onRetry(this, "the indexes can't be listed: " + e);
            }
            return false;
        }
    }

    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join(CLOSE_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        rest.closeOrWarn();
    }
}
