package dev.millrace.connector.elasticsearch.sink;

import co.elastic.clients.elasticsearch.ElasticsearchClient;
import dev.millrace.connector.elasticsearch.sink.DeliveredOffsets.Delivery;
import dev.millrace.connector.elasticsearch.sink.document.Document;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/**
 * Collects documents in bulk requests, and sends several at the same time. All changes of a document go through the same lane, a
 * thread with a queue, so they keep their order. Task's thread only.
 */
public final class BulkWriter implements AutoCloseable {

    /** A document and the record that is delivered with it. */
    private record Entry(Document document, Delivery delivery) {}

    private final ElasticsearchSinkConfig.Bulk limits;
    private final List<Lane> lanes = new ArrayList<>();
    private final Semaphore room;
    private final AtomicReference<@Nullable RuntimeException> failure = new AtomicReference<>();
    private int nextLane;

    public BulkWriter(ElasticsearchClient client, ElasticsearchSinkConfig config, Refusals refusals) {
        limits = config.bulk();
        room = new Semaphore(limits.buffered());
        for (int i = 0; i < limits.inFlight(); i++) {
            lanes.add(new Lane(client, config, refusals, config.connector() + "-bulk-" + i));
        }
        lanes.forEach(lane -> lane.thread.start());
    }

    /**
     * Adds a document, and waits while there are too many in memory.
     *
     * @throws ConnectException when an earlier document has failed the task, or when there is no room for too long
     */
    public void add(Document document, Delivery delivery) {
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(limits.bufferTimeoutMs());
        try {
            while (!room.tryAcquire(100, TimeUnit.MILLISECONDS)) {
                throwIfFailed();
                if (System.nanoTime() - deadlineNs > 0) {
                    throw new ConnectException("Elasticsearch has taken no documents for " + limits.bufferTimeoutMs()
                            + " ms (flush.timeout.ms)");
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConnectException("stopped while waiting for Elasticsearch", e);
        }
        lane(document).queue.add(new Entry(document, delivery));
    }

    private Lane lane(Document document) {
        int number =
                document.id() == null ? nextLane++ : 31 * document.index().hashCode() + Objects.hashCode(document.id());
        return lanes.get(Math.floorMod(number, lanes.size()));
    }

    /** @throws ConnectException the error of a document that has failed the task */
    public void throwIfFailed() {
        RuntimeException failed = failure.get();
        if (failed != null) {
            throw new ConnectException(String.valueOf(failed.getMessage()), failed);
        }
    }

    /** Waits until all documents are written, the time is up, or a document has failed the task. */
    public void awaitWritten(long timeoutMs) throws InterruptedException {
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        while (failure.get() == null && System.nanoTime() - deadlineNs < 0) {
            if (room.tryAcquire(limits.buffered(), 50, TimeUnit.MILLISECONDS)) {
                room.release(limits.buffered());
                return;
            }
        }
    }

    /** Stops all lanes. Documents that are not written yet are delivered again by the next task. */
    @Override
    public void close() {
        lanes.forEach(lane -> lane.thread.interrupt());
    }

    /** Sends the documents of its queue in order. */
    private final class Lane {

        private final BlockingQueue<Entry> queue = new LinkedBlockingQueue<>();
        private final IdentityHashMap<Document, Delivery> sending = new IdentityHashMap<>();
        private final BulkSender sender;
        private final Thread thread;
        /** A document that did not fit into the last request. */
        private @Nullable Entry next;

        private Lane(ElasticsearchClient client, ElasticsearchSinkConfig config, Refusals refusals, String name) {
            sender = new BulkSender(
                    client,
                    config.connection().retries(),
                    config.requiresAlias(),
                    refusals,
                    this::written,
                    Thread::sleep);
            thread = new Thread(this::run, name);
            thread.setDaemon(true);
        }

        private void written(Document document) {
            Objects.requireNonNull(sending.remove(document)).done();
            room.release();
        }

        private void run() {
            try {
                while (failure.get() == null) {
                    sender.send(batch());
                }
            } catch (InterruptedException e) {
                // The task has stopped.
            } catch (RuntimeException e) {
                failure.compareAndSet(null, e);
            }
        }

        private List<Document> batch() throws InterruptedException {
            Entry entry = next == null ? queue.take() : next;
            next = null;
            List<Document> batch = new ArrayList<>();
            Set<String> changed = new HashSet<>();
            long bytes = 0;
            long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(limits.lingerMs());
            while (entry != null) {
                Document document = entry.document();
                bytes += document.json().length;
                // Without versions, a change that is sent again would overtake the next one of its document.
                boolean isSecondChange =
                        document.dependsOnOrder() && !changed.add(document.index() + '/' + document.id());
                if (!batch.isEmpty() && (isSecondChange || bytes > limits.bytes())) {
                    next = entry;
                    break;
                }
                batch.add(document);
                sending.put(document, entry.delivery());
                entry = batch.size() < limits.size()
                        ? queue.poll(Math.max(0, deadlineNs - System.nanoTime()), TimeUnit.NANOSECONDS)
                        : null;
            }
            return batch;
        }
    }
}
