package dev.millrace.pipeline.simulation.log;

import dev.millrace.pipeline.simulation.events.Moment;
import dev.millrace.pipeline.simulation.thread.Scheduler;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.InvalidTxnStateException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TransactionAbortedException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.utils.Utils;

/** Replaces {@code KafkaProducer}, for keys and values of bytes. It retries for ever, as the product's settings demand. */
public class MemoryProducer implements Producer<byte[], byte[]> {

    private final Link link = new Link();
    private final MemoryLog log = link.log;
    private final Outbox outbox;
    private final String transactionalId;
    private final int transactionTimeoutMs;
    private final long blockMs;

    private Transactions.Id id;
    private int epoch;
    private boolean isInTransaction;

    /** Whether the transaction has neither records nor offsets. It then ends without a request, so even a fenced producer succeeds. */
    private boolean isEmpty;

    /** Whether a commit has timed out, which may have taken effect. */
    private boolean isCommitting;

    private boolean isCommitSent;

    /** The failure that an abort clears; null without one. */
    private KafkaException abortable;

    private KafkaException fatal;
    private boolean isClosed;

    public MemoryProducer(Map<String, Object> given) {
        var settings = new ClientSettings(ClientSettings.PRODUCER, given);
        transactionalId = settings.text(ProducerConfig.TRANSACTIONAL_ID_CONFIG);
        transactionTimeoutMs = (int) settings.number(ProducerConfig.TRANSACTION_TIMEOUT_CONFIG);
        blockMs = settings.number(ProducerConfig.MAX_BLOCK_MS_CONFIG);
        outbox = new Outbox(
                link, settings.text(ProducerConfig.CLIENT_ID_CONFIG), settings.number(ProducerConfig.LINGER_MS_CONFIG));
    }

    public MemoryProducer(Map<String, Object> given, Serializer<byte[]> keys, Serializer<byte[]> values) {
        this(given);
    }

    @Override
    public void initTransactions() {
        link.pass(blockMs);
        id = log.transactions.fence(transactionalId);
        id.timeoutMs = transactionTimeoutMs;
        epoch = id.epoch;
    }

    @Override
    public void beginTransaction() {
        requireUsable();
        if (id == null || isInTransaction) {
            throw new IllegalStateException("Invalid transition attempted to state IN_TRANSACTION");
        }
        isInTransaction = true;
        isEmpty = true;
    }

    private void requireUsable() {
        requireAlive();
        if (abortable != null) {
            throw abortable instanceof InvalidProducerEpochException
                    ? new InvalidProducerEpochException("Producer attempted to produce with an old epoch")
                    : inErrorState(abortable);
        }
    }

    private void requireAlive() {
        if (isClosed) {
            throw new IllegalStateException("Cannot perform operation after producer has been closed");
        } else if (fatal != null) {
            throw fatal instanceof ProducerFencedException ? fatal : inErrorState(fatal);
        }
    }

    private static KafkaException inErrorState(KafkaException cause) {
        return new KafkaException("Cannot execute transactional method because we are in an error state", cause);
    }

    private void requireTransaction() {
        if (!isInTransaction || isCommitting) {
            throw new IllegalStateException("The producer has no open transaction");
        }
    }

    /** Returns whether the producer may go on. A former epoch ends it for good. */
    private boolean checkEpoch() {
        if (epoch != id.epoch) {
            log.events.count("log: a producer is fenced");
            fatal = new ProducerFencedException(
                    "There is a newer producer with the same transactionalId which fences the current one.");
        }
        return fatal == null;
    }

    private void requireEpoch() {
        if (!checkEpoch()) {
            throw fatal;
        }
    }

    @Override
    public Future<RecordMetadata> send(ProducerRecord<byte[], byte[]> record) {
        return send(record, null);
    }

    @Override
    public Future<RecordMetadata> send(ProducerRecord<byte[], byte[]> record, Callback callback) {
        try {
            requireUsable();
        } catch (ApiException e) {
            if (callback != null) {
                callback.onCompletion(
                        new RecordMetadata(new TopicPartition(record.topic(), -1), -1, -1, -1, -1, -1), e);
            }
            return CompletableFuture.failedFuture(e);
        }
        if (transactionalId != null) {
            requireTransaction();
        }
        int partitions = partitionsFor(record.topic()).size();
        var partition = new TopicPartition(record.topic(), partitionOf(record, partitions));
        long timestamp = Objects.requireNonNullElse(record.timestamp(), log.time.nowMs());
        // The caller may use its arrays again.
        byte[] key = record.key() == null ? null : record.key().clone();
        byte[] value = record.value() == null ? null : record.value().clone();
        Header[] headers = record.headers().toArray();
        isEmpty = false;
        return outbox.add(() -> append(partition, timestamp, key, value, headers), callback);
    }

    private int partitionOf(ProducerRecord<byte[], byte[]> record, int partitions) {
        if (record.partition() != null) {
            return record.partition();
        }
        return record.key() == null
                ? log.time.random().nextInt(partitions)
                : Utils.toPositive(Utils.murmur2(record.key())) % partitions;
    }

    private RecordMetadata append(TopicPartition target, long timestamp, byte[] key, byte[] value, Header[] headers) {
        Scheduler.await(() -> id == null || id.isSettled(), Scheduler.FOREVER);
        try {
            if (id != null && epoch != id.epoch) {
                throw new InvalidProducerEpochException("Producer attempted to produce with an old epoch.");
            } else if (log.findOrCreate(target.topic()).isCompacted() && key == null) {
                throw new InvalidRecordException("Compacted topic cannot accept message without key");
            } else if (log.find(target) == null) {
                throw new TimeoutException("Partition " + target + " is not present in metadata");
            }
        } catch (KafkaException e) {
            abortable = id == null ? null : e;
            throw e;
        }
        Partition partition = log.find(target);
        Transaction transaction = id == null ? null : log.transactions.openOf(id);
        if (transaction != null) {
            transaction.partitions.add(partition);
        }
        log.version++;
        long offset = partition.append(timestamp, key, value, headers, transaction);
        return new RecordMetadata(
                target, offset, 0, timestamp, key == null ? -1 : key.length, value == null ? -1 : value.length);
    }

    @Override
    public void sendOffsetsToTransaction(Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata member) {
        requireUsable();
        requireTransaction();
        if (offsets.isEmpty()) {
            return;
        }
        isEmpty = false;
        link.pass(blockMs);
        link.await(id::isSettled, blockMs);
        requireEpoch();
        Group group = log.group(member.groupId());
        try {
            group.requireCurrent(member, true);
        } catch (KafkaException e) {
            abortable = e;
            throw e;
        }
        log.transactions
                .openOf(id)
                .offsets
                .computeIfAbsent(group, first -> new HashMap<>())
                .putAll(offsets);
    }

    @Override
    public void commitTransaction() {
        requireUsable();
        if (!isInTransaction) {
            throw new IllegalStateException("Invalid transition attempted to state COMMITTING_TRANSACTION");
        }
        if (isEmpty) {
            isInTransaction = false;
            return;
        }
        if (!isCommitting) {
            isCommitting = true;
            isCommitSent = false;
        }
        try {
            sendCommit(blockMs);
        } catch (TimeoutException | InterruptException e) {
            link.process.start("commit", () -> sendCommit(Scheduler.FOREVER)); // The real sender goes on trying.
            throw e;
        }
        link.pass(blockMs);
        isCommitting = false;
        if (fatal != null) {
            throw fatal;
        }
        requireUsable();
        isInTransaction = false;
    }

    private void sendCommit(long timeoutMs) {
        if (!outbox.flush(timeoutMs)) {
            throw new TimeoutException("Timeout expired while awaiting EndTxn(true)");
        }
        log.events.reach(Moment.BEFORE_LOG_COMMIT);
        link.pass(timeoutMs);
        if (!isCommitSent && abortable == null && !isClosed) {
            isCommitSent = true;
            if (id.hasTimedOut(epoch)) {
                log.events.count("log: a commit comes after the timeout");
                fatal = new InvalidTxnStateException(
                        "The producer attempted a transactional operation in an invalid state.");
            } else if (checkEpoch()) {
                log.transactions.end(id, true);
                log.events.reach(Moment.AFTER_LOG_COMMIT);
                if (Thread.currentThread().getName().contains("-StreamThread-")) {
                    log.events.reach(Moment.AFTER_JOB_COMMIT);
                }
            }
        }
    }

    @Override
    public void abortTransaction() {
        requireAlive();
        requireTransaction();
        if (isEmpty) {
            isInTransaction = false;
            return;
        }
        outbox.drop(new TransactionAbortedException());
        if (!outbox.flush(blockMs)) {
            throw new TimeoutException("Timeout expired while awaiting EndTxn(false)");
        }
        link.pass(blockMs);
        if (id.hasTimedOut(epoch)) {
            epoch = id.epoch;
        }
        requireEpoch();
        log.transactions.end(id, false);
        abortable = null;
        isInTransaction = false;
    }

    @Override
    public void flush() {
        outbox.flush(Scheduler.FOREVER);
    }

    @Override
    public List<PartitionInfo> partitionsFor(String topic) {
        if (!log.topics.containsKey(topic)) {
            link.pass(blockMs);
        }
        return log.findOrCreate(topic).describe();
    }

    @Override
    public void close() {
        close(Duration.ofMillis(Long.MAX_VALUE));
    }

    /** With time left, it aborts an open transaction. */
    @Override
    public void close(Duration timeout) {
        try {
            if (!isClosed && outbox.flush(timeout.toMillis()) && !timeout.isZero() && link.isUp()) {
                if (isInTransaction && !isCommitting && epoch == id.epoch) {
                    log.transactions.end(id, false);
                }
            }
        } finally {
            isClosed = true;
            outbox.close();
        }
    }

    @Override
    public Map<MetricName, ? extends Metric> metrics() {
        return Map.of();
    }

    @Override
    public void registerMetricForSubscription(KafkaMetric metric) {
        throw new UnsupportedOperationException("not simulated");
    }

    @Override
    public void unregisterMetricFromSubscription(KafkaMetric metric) {
        throw new UnsupportedOperationException("not simulated");
    }

    @Override
    public Uuid clientInstanceId(Duration timeout) {
        throw new UnsupportedOperationException("not simulated");
    }
}
