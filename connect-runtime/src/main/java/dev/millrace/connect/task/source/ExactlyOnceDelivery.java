package dev.millrace.connect.task.source;

import dev.millrace.connect.task.source.TransactionRequests.Request;
import dev.millrace.rows.contract.SourceEvent;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.producer.RecordBlock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.InvalidTxnStateException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes records and their offsets in the same transactions (KIP-618). The transactional id belongs to the task, so a later
 * instance of the task fences this one. One thread at a time.
 */
public final class ExactlyOnceDelivery implements SourceDelivery {

    private static final Logger LOG = LoggerFactory.getLogger(ExactlyOnceDelivery.class);

    /** The shortest time between two commits made because the connector has no records. */
    private static final long IDLE_COMMIT_INTERVAL_MS = 500;

    /** Connectors do timed work in their commit method, such as MirrorMaker's offset syncs, also without records. */
    private static final long IDLE_HOOK_INTERVAL_MS = 5_000;

    /** Bounds the heap that the polls of one transaction take in the producer while the broker is slow. */
    static final long UNFLUSHED_BYTES_MAX = 2 << 20;

    /**
     * Each topic takes a whole batch of the producer's buffer, however few its records are, and the producer keeps that memory. Later polls
     * may add so many topics to those of the first.
     */
    private static final int FURTHER_TOPICS_MAX = 3;

    /** The producer's objects for a record under way. */
    private static final int RECORD_OVERHEAD_BYTES = 128;

    private final SourceTaskSettings settings;
    private final Producer<byte[], byte[]> producer;
    private final OffsetTopic offsetTopic;
    private final TransactionBoundary boundary;
    private final TransactionRequests requests;
    private final Duration closeTimeout;

    private final PendingOffsets offsets = new PendingOffsets();
    private final List<Sent> sent = new ArrayList<>();
    private final TransactionRecords records = new TransactionRecords();
    private final Set<String> unflushedTopics = new HashSet<>();
    private boolean open;
    private int lettersSent;
    private long uncommitted;
    private long unflushedBytes;
    private int firstPollTopics;
    private long lastCommitMs;
    private long nextIdleHookMs;

    /** The topic of this connector's offsets, and the keys in it. */
    public interface OffsetTopic {
        String name();

        ProducerRecord<byte[], byte[]> record(@Nullable Map<String, ?> partition, @Nullable Map<String, ?> offset);
    }

    /**
     * A sent record.
     *
     * @param metadata null for a dropped record
     */
    private record Sent(SourceRecord record, @Nullable Future<RecordMetadata> metadata) {}

    /**
     * Creates a delivery.
     *
     * @param requests the connector's requests for commits and aborts; used with that transaction boundary only
     */
    public ExactlyOnceDelivery(
            SourceTaskSettings settings,
            Producer<byte[], byte[]> producer,
            OffsetTopic offsetTopic,
            TransactionBoundary boundary,
            TransactionRequests requests,
            Duration closeTimeout) {
        this.settings = settings;
        this.producer = producer;
        this.offsetTopic = offsetTopic;
        this.boundary = boundary;
        this.requests = requests;
        this.closeTimeout = closeTimeout;
    }

    @Override
    public void prepare() {
        producer.initTransactions();
    }

    @Override
    public void send(SourceRecord original, ProducerRecord<byte[], byte[]> record) {
        if (record.topic().equals(offsetTopic.name())) {
            throw new ConnectException("Connector " + settings.id().connector() + " writes to " + record.topic()
                    + ", where its offsets are kept: under exactly-once its transactions would wait for themselves");
        }
        begin();
        Future<RecordMetadata> metadata = produce(record, records);
        records.add(original, record);
        moved(original, metadata);
    }

    @Override
    public boolean takesBlocks() {
        return producer instanceof RecordBlock.Sender
                && !settings.hooks().wantsRecords()
                && !(boundary instanceof TransactionBoundary.Connector);
    }

    @Override
    public void sendBlock(List<SourceRecord> originals, RecordBlock block) {
        begin();
        records.add(originals, block);
        unflushedBytes += block.bytes();
        unflushedTopics.add(block.topic());
        try {
            ((RecordBlock.Sender) producer).send(block, records);
        } catch (KafkaException e) {
            throwIfRefused();
            throw e;
        }
        SourceRecord last = originals.get(block.size() - 1);
        offsets.put(last.sourcePartition(), last.sourceOffset());
        uncommitted += block.size();
    }

    private Future<RecordMetadata> produce(ProducerRecord<byte[], byte[]> record, @Nullable Callback callback) {
        unflushedBytes += TransactionRecords.bytes(record) + RECORD_OVERHEAD_BYTES;
        unflushedTopics.add(record.topic());
        try {
            return producer.send(record, callback);
        } catch (KafkaException e) {
            throwIfRefused();
            throw e;
        }
    }

    private void throwIfRefused() {
        records.failure().ifPresent(failure -> {
            throw failure;
        });
    }

    @Override
    public void sendDeadLetter(SourceRecord original, ProducerRecord<byte[], byte[]> letter) {
        begin();
        produce(letter, null);
        lettersSent++;
        moved(original, null);
    }

    @Override
    public void drop(SourceRecord original) {
        moved(original, null);
    }

    @Override
    public void store(SourceEvent.Offset offset) {
        offsets.put(offset.partition(), offset.value());
        uncommitted++;
    }

    private void moved(SourceRecord original, @Nullable Future<RecordMetadata> metadata) {
        offsets.put(original.sourcePartition(), original.sourceOffset());
        uncommitted++;
        if (settings.hooks().wantsRecords()) {
            sent.add(new Sent(original, metadata));
        }
        if (boundary instanceof TransactionBoundary.Connector) {
            obey(requests.takeAfter(original));
        }
    }

    private void begin() {
        if (!open) {
            producer.beginTransaction();
            open = true;
        }
    }

    @Override
    public void batchEnded(long nowMs) {
        if (boundary instanceof TransactionBoundary.Poll) {
            commit(nowMs);
        } else if (boundary instanceof TransactionBoundary.Interval interval) {
            if (lastCommitMs == 0) {
                lastCommitMs = nowMs;
            }
            if (nowMs >= lastCommitMs + interval.intervalMs()) {
                commit(nowMs);
            }
        } else {
            obey(requests.takeAfterBatch());
        }
    }

    /** Ends a batch and leaves the transaction open for the next one. */
    public void hold() {
        offsets.detach();
        if (firstPollTopics == 0) {
            firstPollTopics = unflushedTopics.size();
        }
        if (unflushedBytes >= UNFLUSHED_BYTES_MAX || unflushedTopics.size() >= firstPollTopics + FURTHER_TOPICS_MAX) {
            flush();
        }
    }

    private void flush() {
        producer.flush();
        unflushedBytes = 0;
        unflushedTopics.clear();
        firstPollTopics = 0;
    }

    @Override
    public void idle(long nowMs) {
        if (!open && offsets.isEmpty() && nowMs >= nextIdleHookMs) {
            if (nextIdleHookMs > 0) {
                settings.hooks().offsetsCommitted();
            }
            nextIdleHookMs = nowMs + IDLE_HOOK_INTERVAL_MS;
        }
        if (boundary instanceof TransactionBoundary.Interval
                && !offsets.isEmpty()
                && nowMs >= lastCommitMs + IDLE_COMMIT_INTERVAL_MS) {
            commit(nowMs);
        }
    }

    @Override
    public void pause(long nowMs) {
        if (!(boundary instanceof TransactionBoundary.Connector)) {
            commit(nowMs);
        }
    }

    private void obey(Request request) {
        if (request == Request.ABORT) {
            abort();
        }
        if (request != Request.NONE) {
            // Aborted records count as read: their offsets are committed in a transaction of their own.
            commit(lastCommitMs);
        }
    }

    private void abort() {
        if (open) {
            producer.abortTransaction();
            open = false;
            records.onAbort(settings.counters());
            lettersSent = 0;
            sent.clear();
        }
    }

    /** Returns the ends of the partitions that got records since the last call. Call it after a commit. */
    public Map<TopicPartition, Long> takeEnds() {
        return records.takeEnds();
    }

    /** Undoes the records and offsets since the last commit. */
    public void rollBack() {
        abort();
        offsets.clear();
        uncommitted = 0;
    }

    private void commit(long nowMs) {
        lastCommitMs = nowMs;
        if (!open && offsets.isEmpty()) {
            return;
        }
        begin();
        offsets.forEach((partition, offset) -> produce(offsetTopic.record(partition, offset), null));
        try {
            // The client looks for records to be sent before it looks for the end: under transaction.version 2 an end
            // that comes between overtakes them, and they would be of the next transaction.
            flush();
            producer.commitTransaction();
        } catch (ProducerFencedException | InvalidProducerEpochException | InvalidTxnStateException e) {
            throw Code.OTHER
                    .of(
                            "Task {} could not end its transaction: another instance of it has started, or the transaction took"
                                    + " longer than {producer.override.transaction.timeout.ms} allows",
                            settings.id())
                    .toException(e);
        } catch (KafkaException e) {
            throwIfRefused();
            throw new ConnectException("Transaction of task " + settings.id() + " failed: " + e.getMessage(), e);
        }
        open = false;
        offsets.clear();
        records.onCommit(settings.counters());
        settings.counters().deadLetters(lettersSent);
        lettersSent = 0;
        uncommitted = 0;
        sent.forEach(record -> settings.hooks().recordCommitted(record.record(), metadata(record)));
        sent.clear();
        settings.hooks().offsetsCommitted();
    }

    private static @Nullable RecordMetadata metadata(Sent sent) {
        Future<RecordMetadata> metadata = sent.metadata();
        if (metadata == null) {
            return null;
        }
        try {
            return metadata.get(); // The transaction is committed.
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    @Override
    public long uncommitted() {
        return uncommitted;
    }

    /** Does nothing: the producer reports a failed send at the next send or commit. */
    @Override
    public void throwIfFailed() {}

    @Override
    public void abandon() {
        producer.close(Duration.ZERO);
    }

    @Override
    public void close(boolean failed) {
        try {
            if (!failed && !(boundary instanceof TransactionBoundary.Connector)) {
                commit(lastCommitMs);
            } else if (open) {
                producer.abortTransaction();
            }
        } catch (KafkaException e) {
            if (!failed) {
                throw e;
            }
            LOG.debug("The transaction of failed task {} is left to time out", settings.id(), e);
        } finally {
            producer.close(closeTimeout);
        }
    }
}
