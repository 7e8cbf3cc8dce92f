package dev.millrace.connect.worker.storage;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InvalidPidMappingException;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.InvalidTxnStateException;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.TransactionAbortableException;
import org.apache.kafka.common.errors.UnknownProducerIdException;
import org.apache.kafka.common.utils.ExponentialBackoff;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets any worker write to the config topic, one at a time. All use the same transactional id, so a new producer fences the previous one. A
 * commit therefore proves that no other worker has written since this one has read the topic.
 */
public final class TransactionalConfigWriter implements ConfigWriter {
    private static final Logger LOG = LoggerFactory.getLogger(TransactionalConfigWriter.class);
    private static final ExponentialBackoff BACKOFF = new ExponentialBackoff(20, 2, 2_000, 0.9);

    private final StorageLog log;
    private final String topic;
    private final Supplier<Producer<byte[], byte[]>> newProducer;
    private volatile @Nullable Producer<byte[], byte[]> producer;
    private volatile boolean closed;

    /** Whether the present write may have taken effect. */
    private boolean commitRequested;

    public TransactionalConfigWriter(StorageLog log, String topic, Supplier<Producer<byte[], byte[]>> newProducer) {
        this.log = log;
        this.topic = topic;
        this.newProducer = newProducer;
    }

    @Override
    public boolean isAtomic() {
        return true;
    }

    @Override
    public void write(Supplier<List<ProducerRecord<byte[], byte[]>>> decide) {
        commitRequested = false;
        try {
            writeInTurn(decide);
        } catch (RuntimeException e) {
            if (!commitRequested) {
                throw e;
            }
            discardProducer(); // The next producer waits for the end of this transaction.
            throw new IndeterminateWriteException(e);
        }
    }

    private void writeInTurn(Supplier<List<ProducerRecord<byte[], byte[]>>> decide) {
        long startNs = System.nanoTime();
        for (int failures = 0; !closed; ) {
            log.readToEndNow(topic);
            List<ProducerRecord<byte[], byte[]>> records = decide.get();
            if (records.isEmpty()) {
                return;
            }
            List<RecordMetadata> written;
            try {
                Producer<byte[], byte[]> current = producer;
                if (current == null) {
                    fenceOthers();
                    continue;
                }
                written = commit(current, records);
            } catch (KafkaException e) {
                discardProducer();
                // A worker that wakes from a long pause decides once more, and learns whether its commit has happened.
                if (!isFencing(e) || (failures > 0 && System.nanoTime() - startNs > StorageLog.TIMEOUT.toNanos())) {
                    throw new ConnectException(
                            "Could not write to topic " + topic + ": "
                                    + Objects.requireNonNullElse(e.getCause(), e)
                                            .getMessage(),
                            e);
                }
                LOG.debug("Another worker writes to the config topic: error={}", e.toString());
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(BACKOFF.backoff(failures++)));
                continue;
            }
            log.readBack(written);
            return;
        }
        throw new ConnectException("The worker is stopping");
    }

    private void fenceOthers() {
        Producer<byte[], byte[]> opened = newProducer.get();
        producer = opened;
        opened.initTransactions();
    }

    private List<RecordMetadata> commit(
            Producer<byte[], byte[]> current, List<ProducerRecord<byte[], byte[]>> records) {
        current.beginTransaction();
        List<RecordMetadata> written = Futures.sendAll(records, current::send);
        commitRequested = true;
        current.commitTransaction();
        return written;
    }

    /** The error depends on the step at which the producer was fenced. An id that has expired counts as well. */
    private static boolean isFencing(@Nullable Throwable error) {
        return error != null
                && (error instanceof ProducerFencedException
                        || error instanceof InvalidProducerEpochException
                        || error instanceof InvalidTxnStateException
                        || error instanceof TransactionAbortableException
                        || error instanceof InvalidPidMappingException
                        || error instanceof UnknownProducerIdException
                        || error instanceof OutOfOrderSequenceException
                        || isFencing(error.getCause()));
    }

    private void discardProducer() {
        Producer<byte[], byte[]> current = producer;
        producer = null;
        if (current != null) {
            current.close(Duration.ZERO);
        }
    }

    @Override
    public void close() {
        closed = true;
        discardProducer();
    }
}
