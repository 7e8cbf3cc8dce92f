package dev.millrace.connector.elasticsearch.sink;

import dev.millrace.connector.elasticsearch.sink.DeliveredOffsets.Delivery;
import dev.millrace.connector.elasticsearch.sink.document.Change;
import dev.millrace.connector.elasticsearch.sink.document.Footprint;
import dev.millrace.rows.SharedMemory;
import dev.millrace.rows.contract.problem.Code;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/**
 * Collects documents in bulk requests, and sends several at the same time. All changes of a document go through the same lane, a
 * thread with a queue, so they keep their order. Task's thread only.
 */
public final class BulkWriter implements AutoCloseable {

    /** The buffers of all sinks. They fill at the same time if their cluster is away. */
    private static final SharedMemory OF_ALL_SINKS = SharedMemory.ofHeap(4);

    /** A task may always hold this much, and looks at its share each time it has taken as much more. */
    private static final int UNSHARED_BYTES = 1 << 20;

    private final ElasticsearchSinkConfig.Bulk limits;
    private final List<Lane> lanes = new ArrayList<>();
    /** The free bytes of the buffer. Each record takes a least part of them, which also limits their number. */
    private final Semaphore room;

    private final int recordBytesMin;
    private final int roomBytes;
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private final long startedNs = System.nanoTime();
    private final AtomicLong heldBytes = new AtomicLong();
    private long unreportedBytes;
    private int nextLane;
    private long waitedNs;

    /** @param senders makes the sender of a lane, given the receiver of its finished deliveries */
    BulkWriter(ElasticsearchSinkConfig config, Function<Consumer<Delivery>, BulkSender> senders) {
        limits = config.bulk();
        recordBytesMin = Math.max(1, limits.bufferedBytes() / limits.buffered());
        roomBytes = Math.min(limits.bufferedBytes(), recordBytesMin * limits.buffered());
        room = new Semaphore(roomBytes);
        for (int i = 0; i < limits.inFlight(); i++) {
            lanes.add(new Lane(senders.apply(this::finish), config.connector() + "-bulk-" + i));
        }
        lanes.forEach(lane -> lane.thread.start());
    }

    /**
     * Adds a document, and waits while there are too many in memory.
     *
     * @throws ConnectException when an earlier document has failed the task, or when there is no room for too long
     */
    public void add(Delivery delivery) {
        Change change = delivery.change();
        delivery.bytes(Footprint.bytes(change.record()));
        if (unreportedBytes >= UNSHARED_BYTES) {
            await(() -> isWithinShare() || awaitWritten(50));
            unreportedBytes = 0;
        }
        if (!room.tryAcquire(cost(delivery))) {
            await(() -> room.tryAcquire(cost(delivery), 100, TimeUnit.MILLISECONDS));
        }
        heldBytes.addAndGet(delivery.bytes());
        unreportedBytes += delivery.bytes();
        lane(change).queue.add(delivery);
    }

    /** Returns the room that a record takes in the buffer. */
    private int cost(Delivery delivery) {
        return (int) Math.min(roomBytes, Math.max(recordBytesMin, delivery.bytes()));
    }

    private boolean isWithinShare() {
        long bytes = heldBytes.get();
        return !OF_ALL_SINKS.mustShrink(this, bytes) || bytes <= UNSHARED_BYTES;
    }

    /** Waits for a moment, and returns whether there is room. */
    private interface RoomCheck {
        boolean passes() throws InterruptedException;
    }

    private void await(RoomCheck check) {
        long startNs = System.nanoTime();
        try {
            while (!check.passes()) {
                throwIfFailed();
                if (System.nanoTime() - startNs > TimeUnit.MILLISECONDS.toNanos(limits.bufferTimeoutMs())) {
                    throw Code.STALLED.error(
                            "Elasticsearch has taken no documents for {} ms ({flush.timeout.ms})",
                            limits.bufferTimeoutMs());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConnectException("stopped while waiting for Elasticsearch", e);
        }
        waitedNs += System.nanoTime() - startNs;
    }

    /** Returns the time that has passed since the start, without the waits for room. */
    public long unhinderedMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedNs - waitedNs);
    }

    private void finish(Delivery delivery) {
        delivery.done();
        heldBytes.addAndGet(-delivery.bytes());
        room.release(cost(delivery));
    }

    private Lane lane(Change change) {
        int number = change.id() == null ? nextLane++ : 31 * change.index().hashCode() + Objects.hashCode(change.id());
        return lanes.get(Math.floorMod(number, lanes.size()));
    }

    /** @throws ConnectException the error of a document that has failed the task */
    public void throwIfFailed() {
        Throwable failed = failure.get();
        if (failed != null) {
            throw new ConnectException(
                    failed instanceof ConnectException ? failed.getMessage() : failed.toString(), failed);
        }
    }

    /** Waits until all documents are written, the time is up, or a document has failed the task. Returns true for the first. */
    public boolean awaitWritten(long timeoutMs) throws InterruptedException {
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        while (failure.get() == null && System.nanoTime() - deadlineNs < 0) {
            if (room.tryAcquire(roomBytes, 50, TimeUnit.MILLISECONDS)) {
                room.release(roomBytes);
                OF_ALL_SINKS.release(this);
                return failure.get() == null;
            }
        }
        return false;
    }

    /** Stops all lanes. Documents that are not written yet are delivered again by the next task. */
    @Override
    public void close() {
        OF_ALL_SINKS.release(this);
        lanes.forEach(lane -> lane.thread.interrupt());
    }

    /** Sends the documents of its queue in order. */
    private final class Lane {

        private final BlockingQueue<Delivery> queue = new LinkedBlockingQueue<>();
        private final BulkSender sender;
        private final Thread thread;
        /** A document that did not fit into the last request. */
        private @Nullable Document next;

        private Lane(BulkSender sender, String name) {
            this.sender = sender;
            thread = new Thread(this::run, name);
            thread.setDaemon(true);
        }

        private void run() {
            try {
                while (failure.get() == null) {
                    sender.send(batch());
                }
            } catch (InterruptedException e) {
                // The task has stopped.
            } catch (RuntimeException | Error e) {
                failure.compareAndSet(null, e);
            }
        }

        private List<Document> batch() throws InterruptedException {
            Document document = next;
            next = null;
            while (document == null) {
                document = sender.prepare(queue.take());
            }
            List<Document> batch = new ArrayList<>();
            Set<String> changed = new HashSet<>();
            long bytes = 0;
            long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(limits.lingerMs());
            while (document != null) {
                bytes += document.json().length;
                // Without versions, a change that is sent again would overtake the next one of its document.
                boolean isSecondChange = document.change().dependsOnOrder()
                        && !changed.add(document.change().place());
                if (!batch.isEmpty() && (isSecondChange || bytes > limits.bytes())) {
                    next = document;
                    break;
                }
                batch.add(document);
                document = batch.size() < limits.size() ? poll(deadlineNs) : null;
            }
            return batch;
        }

        /** Returns null after the deadline, and for a refused record: a run of those must not hold the request back. */
        private @Nullable Document poll(long deadlineNs) throws InterruptedException {
            Delivery delivery = queue.poll(Math.max(0, deadlineNs - System.nanoTime()), TimeUnit.NANOSECONDS);
            return delivery == null ? null : sender.prepare(delivery);
        }
    }
}
