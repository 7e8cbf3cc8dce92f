package dev.millrace.streams.runtime.commit;

import dev.millrace.rows.ClientInternals;
import dev.millrace.rows.producer.OpenBatches;
import dev.millrace.rows.producer.RecordRuns;
import dev.millrace.rows.producer.SplitGuard;
import dev.millrace.streams.errors.DeliveryException;
import dev.millrace.streams.errors.RecordFailedException;
import dev.millrace.streams.process.Counters;
import dev.millrace.streams.process.RecordCollector;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * A producer of one thread. After the first error it is closed, and a new one fences it. With exactly-once, a transaction
 * begins with the first record or offset and ends with the commit.
 */
public final class ProducerSession implements RecordCollector, Callback {

    /** The longest wait for the last records and the abort at the end of a thread. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

    /** The longest wait for an abort that the next session would make anyway. */
    private static final Duration ABORT_TIMEOUT = Duration.ofSeconds(1);

    public final DeliveredOffsets delivered = new DeliveredOffsets();

    private final Producer<byte[], byte[]> producer;
    private final @Nullable OpenBatches batches;
    private final @Nullable RecordRuns runs;
    private final boolean exactlyOnce;
    private final TransactionTimeout timeout;
    private final FutureTimestamps futureTimestamps;
    private final SplitGuard guard;
    private final LongSupplier unsentBytesMax;
    private final Counters counters;
    /** The failure that ends the session; mostly set by the producer's own thread. */
    private final AtomicReference<@Nullable RuntimeException> failure = new AtomicReference<>();

    /** Handlers of refused records; added by the producer's own thread. */
    private final Queue<Runnable> refusals = new ConcurrentLinkedQueue<>();

    private boolean lookedUp;
    private boolean inTransaction;
    private long sent;

    /** The size of the records since the last wait for the brokers. */
    private long unsentBytes;

    private ProducerSession(
            Producer<byte[], byte[]> producer,
            boolean exactlyOnce,
            TransactionTimeout timeout,
            FutureTimestamps futureTimestamps,
            SplitGuard guard,
            LongSupplier unsentBytesMax,
            Counters counters) {
        this.producer = producer;
        this.batches = ClientInternals.areKnown() ? OpenBatches.of(producer) : null;
        this.runs = batches != null && exactlyOnce ? new RecordRuns(batches, record -> sendAlone(record, this)) : null;
        this.exactlyOnce = exactlyOnce;
        this.timeout = timeout;
        this.futureTimestamps = futureTimestamps;
        this.guard = guard;
        this.unsentBytesMax = unsentBytesMax;
        this.counters = counters;
    }

    /** Opens a session and ends the open transaction of an earlier one with the same transactional id. */
    public static ProducerSession open(
            Producer<byte[], byte[]> producer,
            boolean exactlyOnce,
            TransactionTimeout timeout,
            FutureTimestamps futureTimestamps,
            SplitGuard guard,
            LongSupplier unsentBytesMax,
            Counters counters) {
        var session =
                new ProducerSession(producer, exactlyOnce, timeout, futureTimestamps, guard, unsentBytesMax, counters);
        if (session.exactlyOnce) {
            boolean ready = false;
            try {
                session.producer.initTransactions();
                ready = true;
            } finally {
                if (!ready) {
                    session.abandon();
                }
            }
        }
        return session;
    }

    /** Call it when the topics exist, and before the first transaction. */
    public void lookUpOnce(ManyTopics topics) throws InterruptedException {
        if (!lookedUp) {
            lookedUp = true;
            topics.lookUp(producer);
        }
    }

    @Override
    public void send(
            String topic,
            int partition,
            byte @Nullable [] key,
            byte @Nullable [] value,
            long timestampMs,
            @Nullable Headers headers) {
        send(
                this,
                new ProducerRecord<>(topic, partition == BY_KEY ? null : partition, timestampMs, key, value, headers));
    }

    @Override
    public void send(ProducerRecord<byte[], byte[]> record, Consumer<Exception> onRefusal) {
        send(
                (metadata, exception) -> {
                    // With exactly-once the transaction has failed: dropping this record would drop others with it.
                    if (exception != null && !exactlyOnce && SendErrors.isForHandler(exception)) {
                        refusals.add(() -> onRefusal.accept(exception));
                    } else {
                        onCompletion(metadata, exception);
                    }
                },
                record);
        handleRefusals();
    }

    private boolean handleRefusals() {
        boolean any = !refusals.isEmpty();
        for (Runnable handler = refusals.poll(); handler != null; handler = refusals.poll()) {
            try {
                handler.run();
            } catch (RuntimeException e) {
                failure.compareAndSet(null, e); // An operator may catch it, but no commit may follow.
                throw e;
            }
        }
        return any;
    }

    @Override
    public int partitionCount(String topic) {
        try {
            return producer.partitionsFor(topic).size();
        } catch (KafkaException e) {
            throw new DeliveryException("The partitions of topic '" + topic + "' are not known: " + e.getMessage(), e);
        }
    }

    private void send(Callback callback, ProducerRecord<byte[], byte[]> record) {
        if (guard.needsFlushBefore(record) || unsentBytes > unsentBytesMax.getAsLong()) {
            awaitSent();
        }
        unsentBytes += SplitGuard.sizeOf(record);
        checkDelivered();
        try {
            begin();
            ProducerRecord<byte[], byte[]> limited = futureTimestamps.limit(record);
            if (runs != null) {
                runs.add(limited);
            } else {
                sendAlone(limited, callback);
            }
        } catch (KafkaException | IllegalStateException e) {
            throw failToSend("topic '" + record.topic() + "'", e);
        }
        sent++;
        counters.produced.increment();
        counters.written.of(record.topic()).increment();
    }

    private void sendAlone(ProducerRecord<byte[], byte[]> record, Callback callback) {
        if (batches == null || batches.append(record, callback) == null) {
            producer.send(record, callback);
        }
    }

    /** Passes the records that wait for a block to the producer. */
    public void sendHeld() {
        if (runs != null && failure.get() == null) {
            try {
                runs.endRun();
            } catch (KafkaException | IllegalStateException e) {
                throw failToSend("a topic", e);
            }
        }
    }

    /** A block may be half sent, so no commit may follow, even if an operator catches the exception. */
    private RuntimeException failToSend(String target, RuntimeException cause) {
        var failed = new DeliveryException("Can't send to " + target + ": " + cause.getMessage(), cause);
        return runs == null ? failed : Objects.requireNonNullElse(failure.compareAndExchange(null, failed), failed);
    }

    @Override
    public void onCompletion(@Nullable RecordMetadata metadata, @Nullable Exception exception) {
        if (exception == null) {
            if (metadata != null) {
                delivered.record(metadata);
            }
            return;
        }
        String topic =
                metadata == null ? "" : metadata.topic() + (metadata.partition() < 0 ? "" : "-" + metadata.partition());
        if (!SendErrors.isRecordsFault(exception)) {
            failure.compareAndSet(
                    null,
                    new DeliveryException("A record was not delivered to " + topic + ": " + exception, exception));
        } else if (!(failure.get() instanceof RecordFailedException)) {
            // The records before it in its batch fail first, with an error that would be retried for ever.
            failure.set(new RecordFailedException(
                    "A record can't be written to " + topic + ": " + SendErrors.explain(exception), exception));
        }
    }

    @Override
    public boolean isAtLeastOnce() {
        return !exactlyOnce;
    }

    /** Returns whether a commit would publish anything. */
    public boolean hasUncommitted() {
        return sent > 0;
    }

    /** Returns the number of records since the last commit. */
    public long uncommitted() {
        return sent;
    }

    /**
     * Commits output, changelog and offsets in one transaction.
     *
     * @param group the consumer group's metadata, by which the broker refuses offsets of a thread that has lost its tasks
     *     (KIP-447)
     */
    public void commitTransaction(Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata group) {
        sendHeld();
        checkDelivered();
        try {
            begin();
            timeout.onCommitStart();
            if (offsets.isEmpty()) {
                // Or the client may let the end overtake what was sent just before it, which would then be of the next
                // transaction: it looks for records to be sent before it looks for the end. Offsets are waited for, and
                // so is what was sent before them.
                producer.flush();
            } else {
                producer.sendOffsetsToTransaction(offsets, group);
            }
            producer.commitTransaction();
        } catch (KafkaException | IllegalStateException e) {
            checkDelivered();
            throw new DeliveryException("A transaction was not committed: " + e, e);
        }
        inTransaction = false;
        sent = 0;
        unsentBytes = 0;
    }

    /** Waits until the brokers have answered for all sent records. A commit finds the failures. */
    public void awaitSent() {
        sendHeld();
        producer.flush();
        unsentBytes = 0;
    }

    /** Waits until all sent records are acknowledged. */
    public void flush() {
        sendHeld();
        try {
            do {
                producer.flush();
            } while (handleRefusals());
        } catch (KafkaException e) {
            throw new DeliveryException("Records were not delivered: " + e, e);
        }
        checkDelivered();
        sent = 0;
        unsentBytes = 0;
    }

    /** Closes the producer, which first delivers the sent records, such as dead letters, and aborts an open transaction. */
    public void close() {
        producer.close(CLOSE_TIMEOUT);
    }

    /** Closes the producer and drops the records since the last commit: with exactly-once they never become visible. */
    public void abandon() {
        if (inTransaction) {
            timeout.onFailure();
        }
        producer.close(inTransaction ? ABORT_TIMEOUT : Duration.ZERO);
    }

    /** Closes the producer at once, and fails all later sends and commits. Any thread. */
    public void cutOff() {
        failure.compareAndSet(
                null, new DeliveryException("The application is abandoned", new IllegalStateException("Not stopped")));
        producer.close(Duration.ZERO);
    }

    private void begin() {
        if (exactlyOnce && !inTransaction) {
            producer.beginTransaction();
            timeout.onBegin();
            inTransaction = true;
        }
    }

    private void checkDelivered() {
        RuntimeException failed = failure.get();
        if (failed != null) {
            throw failed;
        }
    }
}
