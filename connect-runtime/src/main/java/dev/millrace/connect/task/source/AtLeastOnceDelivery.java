package dev.millrace.connect.task.source;

import dev.millrace.connect.health.Vitals;
import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.task.Stage;
import dev.millrace.connect.task.TaskCounters;
import dev.millrace.connect.task.error.ErrorHandler;
import dev.millrace.connect.task.error.ErrorPolicy;
import dev.millrace.connect.task.error.FailedRecord;
import dev.millrace.connect.task.error.Failures;
import dev.millrace.connect.task.source.SubmittedRecords.Offsets;
import dev.millrace.connect.task.source.SubmittedRecords.Submitted;
import dev.millrace.rows.contract.SourceEvent;
import dev.millrace.rows.contract.problem.Problem;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.UnsupportedForMessageFormatException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes records as they come and commits their offsets later, up to the first unacknowledged record of each source
 * partition. {@link #commitOffsets} runs on the worker's commit thread, so that a connector that blocks in {@code poll}
 * does not delay the offsets of written records.
 */
public final class AtLeastOnceDelivery implements SourceDelivery {

    private static final Logger LOG = LoggerFactory.getLogger(AtLeastOnceDelivery.class);

    private static final List<Class<? extends ApiException>> RECORD_ERRORS = List.of(
            RecordTooLargeException.class,
            RecordBatchTooLargeException.class,
            InvalidRecordException.class,
            InvalidTimestampException.class,
            UnsupportedForMessageFormatException.class,
            InvalidTopicException.class);

    /** The producer's buffer bounds only bytes. Filled with small records, it keeps some 200 MB of their objects alive. */
    static final int UNACKNOWLEDGED_MAX = 10_000;

    private final TaskId id;
    private final Producer<byte[], byte[]> producer;
    private final OffsetWriter offsets;
    private final CommitHooks hooks;
    private final ErrorHandler errors;
    private final ErrorPolicy policy;
    private final TaskCounters counters;
    private final CommitSchedule schedule;
    private final Runnable commit = this::commitOffsets;
    private final Duration closeTimeout;
    private final SubmittedRecords submitted = new SubmittedRecords();
    private final @Nullable SourceDeadLetters deadLetters;

    /** Sends of dead letters that wait for the task's thread: a send may block, and the producer's thread must not. */
    private final Queue<Runnable> lateLetters = new ConcurrentLinkedQueue<>();

    private volatile @Nullable Throwable failure;
    private volatile boolean commitAsked;
    private volatile boolean abandoned;

    /** One record at a time is timed. If a partition takes no records, the probe ends up in that one. */
    private volatile boolean probing;

    private final AtomicLong probes = new AtomicLong();

    /**
     * Creates a delivery.
     *
     * @param schedule calls {@link #commitOffsets} at intervals and on request
     * @param closeTimeout the longest wait for acknowledgements when the task stops
     */
    public AtLeastOnceDelivery(
            SourceTaskSettings settings,
            Producer<byte[], byte[]> producer,
            OffsetWriter offsets,
            CommitSchedule schedule,
            Duration closeTimeout) {
        this.id = settings.id();
        this.producer = producer;
        this.offsets = offsets;
        this.hooks = settings.hooks();
        this.errors = settings.errors();
        this.policy = settings.policy();
        this.counters = settings.counters();
        this.deadLetters = settings.deadLetters();
        this.schedule = schedule;
        this.closeTimeout = closeTimeout;
    }

    @Override
    public void prepare() {
        schedule.add(commit);
        counters.vitals().watch(Vitals.Call.BROKERS.cause(), () -> probing ? probes.get() : Vitals.NOT_WAITING);
    }

    @Override
    public void send(SourceRecord original, ProducerRecord<byte[], byte[]> record) {
        Submitted token = submitted.submit(original.sourcePartition(), original.sourceOffset());
        boolean isProbe = !probing;
        if (isProbe) {
            probes.incrementAndGet();
            probing = true;
        }
        try {
            producer.send(record, (metadata, error) -> {
                endProbe(isProbe);
                if (error == null) {
                    counters.produced(record.topic(), 1);
                    token.acknowledge();
                    hooks.recordCommitted(original, metadata);
                } else {
                    sendFailed(original, record, token, error);
                }
            });
        } catch (RuntimeException e) {
            endProbe(isProbe);
            submitted.retract(original.sourcePartition(), token);
            throw e;
        }
    }

    private void endProbe(boolean isProbe) {
        if (isProbe) {
            probing = false;
        }
    }

    private void sendFailed(
            SourceRecord original, ProducerRecord<byte[], byte[]> record, Submitted token, Exception error) {
        if (!policy.tolerateAll() || !speaksOfRecord(error)) {
            counters.fail(Problem.from(error, error.toString()));
            fail(Failures.ofSend(record.topic(), original, TransactionRecords.bytes(record), error));
            return;
        }
        FailedRecord failed = new FailedRecord(id, Stage.KAFKA_PRODUCE, KafkaProducer.class, error, null, original);
        errors.giveUp(failed);
        SourceDeadLetters queue = deadLetters;
        if (queue == null) {
            token.acknowledge();
            hooks.recordCommitted(original, null);
        } else {
            lateLetters.add(() -> sendLetter(original, queue.letters().write(failed), token));
        }
    }

    private void fail(ProducerRecord<byte[], byte[]> letter, Exception error) {
        fail(Failures.ofWrite(letter.topic(), error.getMessage(), error));
    }

    private void fail(ConnectException error) {
        if (failure == null) {
            failure = error;
        }
    }

    @Override
    public void sendDeadLetter(SourceRecord original, ProducerRecord<byte[], byte[]> letter) {
        sendLetter(original, letter, submitted.submit(original.sourcePartition(), original.sourceOffset()));
    }

    private void sendLetter(SourceRecord original, ProducerRecord<byte[], byte[]> letter, Submitted token) {
        try {
            producer.send(letter, (metadata, error) -> {
                if (error == null) {
                    token.acknowledge();
                    counters.deadLetters(1);
                    hooks.recordCommitted(original, null);
                } else {
                    fail(letter, error);
                }
            });
        } catch (KafkaException e) {
            fail(letter, e);
        }
    }

    private void sendLateLetters() {
        Runnable send;
        while ((send = lateLetters.poll()) != null) {
            send.run();
        }
    }

    /** Returns whether only this record is at fault. Other errors wait for a broker, come from closing the producer, or would hit every record, as a missing ACL does. */
    private boolean speaksOfRecord(Exception error) {
        return RECORD_ERRORS.stream().anyMatch(type -> type.isInstance(error));
    }

    @Override
    public void drop(SourceRecord original) {
        submitted.submit(original.sourcePartition(), original.sourceOffset()).acknowledge();
        hooks.recordCommitted(original, null);
    }

    @Override
    public void store(SourceEvent.Offset offset) {
        submitted.submit(offset.partition(), offset.value()).acknowledge();
    }

    @Override
    public void batchEnded(long nowMs) {
        sendLateLetters();
        submitted.drain();
        if (submitted.underWay() >= UNACKNOWLEDGED_MAX) {
            producer.flush();
            submitted.drain();
        }
    }

    @Override
    public void idle(long nowMs) {
        sendLateLetters();
        // There is time to commit now, and an early commit leaves less to write again after a crash.
        if (!commitAsked && submitted.hasCommittable()) {
            commitAsked = true;
            schedule.soon(commit);
        }
    }

    @Override
    public void pause(long nowMs) {
        schedule.soon(commit);
    }

    @Override
    public long uncommitted() {
        return submitted.uncommitted();
    }

    @Override
    public void throwIfFailed() {
        Throwable failed = failure;
        if (failed != null) {
            throw new ConnectException(failed.getMessage(), failed);
        }
    }

    /** Commits the offsets of acknowledged records. Any thread; one at a time. */
    public synchronized void commitOffsets() {
        if (abandoned) {
            return; // Another instance may have committed newer offsets.
        }
        commitAsked = false; // Later acknowledgements may need a commit of their own.
        Offsets taken = submitted.take();
        if (!taken.byPartition().isEmpty()) {
            try {
                offsets.write(taken.byPartition());
            } catch (ConnectException e) {
                submitted.notCommitted(taken);
                LOG.warn("Offsets not committed, will be tried again: task={} error={}", id, e.getMessage());
                return;
            }
        }
        submitted.committed(taken);
        hooks.offsetsCommitted();
    }

    @Override
    public void abandon() {
        abandoned = true;
        schedule.remove(commit);
        producer.close(Duration.ZERO);
    }

    @Override
    public void close(boolean failed) {
        schedule.remove(commit);
        producer.close(closeTimeout); // All records under way are acknowledged or have failed when this returns.
        commitOffsets(); // Acknowledged records are written, so their offsets are committed for a failed task too.
    }
}
