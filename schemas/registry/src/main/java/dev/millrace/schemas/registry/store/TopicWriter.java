package dev.millrace.schemas.registry.store;

import dev.millrace.schemas.registry.log.Decision;
import dev.millrace.schemas.registry.log.LogException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends the writes of this node, one after another: take the epoch, catch up, decide, commit, read back. It keeps the epoch and
 * its clients while writes follow each other. Any thread.
 */
final class TopicWriter implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(TopicWriter.class);

    private static final long IDLE_MS = 1_000;
    private static final Duration NOOP_TIMEOUT = Duration.ofSeconds(2);

    private final Clients clients;
    private final SchemaTopic topic;
    private final TopicReader reader;
    private final Replay replay;
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().name("schemas-writer-idle").daemon().factory());

    /** Guards the fields below. */
    private final ReentrantLock lock = new ReentrantLock(true);

    private @Nullable Admin admin;
    private @Nullable Epoch epoch;
    private @Nullable String lastWrite;
    private boolean needsNoop;
    private @Nullable Future<?> idle;

    private volatile boolean closed;

    TopicWriter(Clients clients, SchemaTopic topic, TopicReader reader, Replay replay) {
        this.clients = clients;
        this.topic = topic;
        this.reader = reader;
        this.replay = replay;
        timer.setKeepAliveTime(IDLE_MS, TimeUnit.MILLISECONDS);
        timer.allowCoreThreadTimeOut(true);
        timer.setRemoveOnCancelPolicy(true);
    }

    <T> T write(Supplier<Decision<T>> command, Deadline deadline) {
        deadline.lock(lock);
        try {
            var request = new Request<>(command, deadline);
            return deadline.retry(request::attempt);
        } finally {
            try {
                scheduleRest();
            } finally {
                lock.unlock();
            }
        }
    }

    /** The attempts of one command. */
    private final class Request<T> {

        private final Supplier<Decision<T>> command;
        private final Deadline deadline;
        /** The decision of an earlier attempt. Its commit may have succeeded, and the next writer may commit it too. */
        private @Nullable Decision<T> sent;

        Request(Supplier<Decision<T>> command, Deadline deadline) {
            this.command = command;
            this.deadline = deadline;
        }

        T attempt() {
            if (closed) {
                throw ClientFailures.closed();
            }
            reader.catchUp(deadline);
            if (sent != null && replay.isWatchedApplied()) {
                return sent.answer();
            }
            requireNoOwner(deadline);
            Epoch own = ownEpoch(deadline);
            if (sent != null && replay.isWatchedApplied()) {
                return sent.answer();
            }
            Decision<T> decision = replay.query(command);
            if (!decision.entries().isEmpty()) {
                var write = new Write(UUID.randomUUID().toString(), decision.entries());
                replay.watch(write);
                sent = decision;
                commit(own, List.of(write), deadline);
            }
            return decision.answer();
        }
    }

    private void requireNoOwner(Deadline deadline) {
        if (Ownership.isInQuestion(topic.name(), replay.hasForeignTail())) {
            var options = new ListGroupsOptions().timeoutMs((int) Deadline.STEP_MAX.toMillis());
            Ownership.requireNoRegistry(
                    topic.name(), deadline.await(admin().listGroups(options).all(), "ListGroups"));
        }
    }

    /** Returns an epoch in which the state is complete. The brokers refuse its next write if another node has taken over. */
    private Epoch ownEpoch(Deadline deadline) {
        if (epoch != null && Objects.equals(lastWrite, replay.lastWrite())) {
            return epoch;
        }
        dropEpoch();
        boolean exists = topic.isKnown();
        if (exists) {
            topic.verify(admin(), deadline);
        }
        Epoch taken = Epoch.take(clients, topic.name());
        epoch = taken;
        try {
            if (!exists) {
                // After the epoch, which a starting cluster gives only when it has the brokers for its transaction log.
                topic.create(admin(), deadline);
            }
            reader.catchUpTo(topic.end(admin(), deadline), deadline);
            List<Write> aborted = reader.abortedWrites(deadline);
            lastWrite = replay.lastWrite();
            if (!aborted.isEmpty()) {
                commit(taken, aborted, deadline);
            }
            return taken;
        } catch (RuntimeException e) {
            dropEpoch();
            throw e;
        }
    }

    /** Returns when readers on all nodes can see the writes. */
    private void commit(Epoch own, List<Write> writes, Deadline deadline) {
        needsNoop = true;
        try {
            reader.catchUpTo(own.commit(writes, deadline), deadline);
            lastWrite = writes.get(writes.size() - 1).id();
        } catch (RuntimeException e) {
            dropEpoch();
            throw e;
        }
    }

    private Admin admin() {
        if (admin == null) {
            admin = clients.admin();
        }
        return admin;
    }

    private void dropEpoch() {
        try (Epoch dropped = epoch) {
            epoch = null;
        }
    }

    private void scheduleRest() {
        if (idle != null) {
            idle.cancel(false);
        }
        if (!closed) {
            idle = timer.schedule(this::restIfIdle, IDLE_MS, TimeUnit.MILLISECONDS);
        }
    }

    private void restIfIdle() {
        if (lock.tryLock()) { // Otherwise a write is running, and schedules the next call.
            try {
                rest();
            } finally {
                lock.unlock();
            }
        }
    }

    /** Ends the threads and connections of the writer. */
    private void rest() {
        dropEpoch();
        if (needsNoop) {
            needsNoop = false;
            try {
                appendNoop(new Deadline(topic.name(), NOOP_TIMEOUT));
            } catch (KafkaException | LogException e) {
                LOG.info(
                        "The topic for schemas ends without a NOOP record: topic={} error={}",
                        topic.name(),
                        e.getMessage());
            }
        }
        if (admin != null) {
            admin.close(Duration.ZERO);
            admin = null;
        }
    }

    /** Karapace starts when it has consumed the last offset of the topic, so that must not be a transaction's marker. */
    private void appendNoop(Deadline deadline) {
        reader.catchUp(deadline);
        requireNoOwner(deadline);
        Producer<byte[], byte[]> producer = clients.plainProducer();
        try {
            deadline.await(producer.send(Write.NOOP.records(topic.name()).get(0)), "Produce");
        } finally {
            producer.close(Duration.ZERO);
        }
    }

    @Override
    public void close() {
        closed = true;
        lock.lock();
        try {
            timer.shutdownNow();
            rest();
        } finally {
            lock.unlock();
        }
    }
}
