package dev.millrace.schemas.registry.store;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the topic on the threads of its callers, up to the last stable offset. A writer answers only when that offset has passed
 * its write, so a reader never waits for a transaction. Any thread.
 */
final class TopicReader implements AutoCloseable {

    private static final CloseOptions AT_ONCE = CloseOptions.timeout(Duration.ZERO);
    private static final long MARKER_PAUSE_MS_MAX = 50;

    private final Clients clients;
    private final SchemaTopic topic;
    private final Replay replay;

    private final ReentrantLock lock = new ReentrantLock(true);
    /** Records that the consumer has passed, and that are not applied yet. */
    private final List<ConsumerRecord<byte[], byte[]>> fetched = new ArrayList<>();

    private @Nullable Consumer<byte[], byte[]> consumer;
    /** All that was acknowledged before this time is applied. */
    private long freshNs = System.nanoTime();

    private volatile boolean closed;

    TopicReader(Clients clients, SchemaTopic topic, Replay replay) {
        this.clients = clients;
        this.topic = topic;
        this.replay = replay;
    }

    /**
     * Applies all that is committed. Callers that wait together share one request to the broker.
     *
     * @return the offset up to which the log is applied
     */
    long catchUp(Deadline deadline) {
        long calledNs = System.nanoTime();
        deadline.lock(lock);
        try {
            if (closed) {
                throw ClientFailures.closed();
            }
            if (freshNs - calledNs <= 0) {
                long nowNs = System.nanoTime();
                readToEnd(deadline);
                freshNs = nowNs;
            }
            return replay.end();
        } finally {
            lock.unlock();
        }
    }

    /** Applies the log up to the offset at least, which may have to wait for a transaction's marker. Other threads read meanwhile. */
    void catchUpTo(long offset, Deadline deadline) {
        Deadline wait = deadline.step();
        for (long pauseMs = 1; catchUp(deadline) < offset; pauseMs = Math.min(2 * pauseMs, MARKER_PAUSE_MS_MAX)) {
            if (wait.left().isZero()) {
                throw new TimeoutException("a transaction is still open before offset " + offset);
            }
            wait.pause(pauseMs);
        }
    }

    private void readToEnd(Deadline deadline) {
        if (consumer == null) {
            consumer = clients.consumer(IsolationLevel.READ_COMMITTED);
        }
        if (!topic.isKnown()) {
            if (consumer.partitionsFor(topic.name(), deadline.step().left()).isEmpty()) {
                return;
            }
            Admin admin = clients.admin();
            try {
                topic.verify(admin, deadline);
            } finally {
                admin.close(Duration.ZERO);
            }
        }
        Set<TopicPartition> partition = Set.of(topic.partition());
        if (consumer.assignment().isEmpty()) {
            consumer.assign(partition);
            consumer.seekToBeginning(partition);
        }
        Long end = consumer.endOffsets(partition, deadline.step().left()).get(topic.partition());
        if (end == null) {
            throw new TimeoutException("no answer to ListOffsets");
        }
        if (end < replay.end()) {
            throw topic.lostRecords();
        }
        fetch(consumer, end, fetched, deadline);
        // Later records may be the first part of a transaction.
        List<ConsumerRecord<byte[], byte[]>> stable = fetched.subList(0, countBefore(end, fetched));
        replay.apply(stable, end);
        stable.clear();
    }

    /** Returns the writes that were aborted after the last committed entry. */
    List<Write> abortedWrites(Deadline deadline) {
        Replay.Tail tail = replay.tail();
        if (!tail.mayHaveAbortedRecords()) {
            return List.of();
        }
        Consumer<byte[], byte[]> uncommitted = clients.consumer(IsolationLevel.READ_UNCOMMITTED);
        try {
            Set<TopicPartition> partition = Set.of(topic.partition());
            uncommitted.assign(partition);
            if (tail.start() == 0) {
                uncommitted.seekToBeginning(partition);
            } else {
                uncommitted.seek(topic.partition(), tail.start());
            }
            List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
            fetch(uncommitted, tail.end(), records, deadline);
            return AbortedWrites.in(records.subList(0, countBefore(tail.end(), records)));
        } finally {
            uncommitted.close(AT_ONCE);
        }
    }

    private void fetch(
            Consumer<byte[], byte[]> from, long end, List<ConsumerRecord<byte[], byte[]>> to, Deadline deadline) {
        while (from.position(topic.partition(), deadline.step().left()) < end) {
            if (deadline.left().isZero()) {
                throw new TimeoutException("the records before offset " + end + " have not arrived");
            }
            from.poll(deadline.step().left()).forEach(to::add);
        }
    }

    private static int countBefore(long offset, List<ConsumerRecord<byte[], byte[]>> records) {
        return (int)
                records.stream().takeWhile(record -> record.offset() < offset).count();
    }

    @Override
    public void close() {
        closed = true;
        lock.lock();
        try {
            if (consumer != null) {
                consumer.close(AT_ONCE);
                consumer = null;
            }
        } finally {
            lock.unlock();
        }
    }
}
