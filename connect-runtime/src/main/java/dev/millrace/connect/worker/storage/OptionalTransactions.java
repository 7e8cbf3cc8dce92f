package dev.millrace.connect.worker.storage;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the configs of a worker without exactly-once. As in Kafka Connect, it must work on a cluster that grants it no transactions. So only
 * rollouts use them, and only where the cluster does.
 */
public final class OptionalTransactions implements ConfigWriter {
    /** The wait for a cluster that can't create its transaction log, and the longest time that a dead worker's rollout delays other writes. */
    public static final Duration TIMEOUT = Duration.ofSeconds(15);

    private static final Logger LOG = LoggerFactory.getLogger(OptionalTransactions.class);

    private final ConfigWriter direct;
    private final ConfigWriter transactional;
    private final Supplier<Producer<byte[], byte[]>> newProducer;
    private volatile boolean granted;

    /** @param newProducer creates a transactional producer that waits at most {@link #TIMEOUT} */
    public OptionalTransactions(StorageLog log, String topic, Supplier<Producer<byte[], byte[]>> newProducer) {
        this.direct = ConfigWriter.direct(log, topic);
        this.transactional = new TransactionalConfigWriter(log, topic, newProducer);
        this.newProducer = newProducer;
    }

    @Override
    public void write(Supplier<List<ProducerRecord<byte[], byte[]>>> decide) {
        direct.write(decide);
    }

    /** A refusal is not remembered, since its cause may pass. */
    @Override
    public ConfigWriter forRollout() {
        if (!granted) {
            Producer<byte[], byte[]> probe = newProducer.get();
            try {
                probe.initTransactions();
                granted = true;
            } catch (InterruptException e) {
                throw e;
            } catch (KafkaException e) {
                LOG.warn(
                        "The brokers grant no transaction, so this rollout can interleave with one on another worker: error={}",
                        e.toString());
                return direct;
            } finally {
                probe.close(Duration.ZERO);
            }
        }
        return transactional;
    }

    @Override
    public void close() {
        transactional.close();
    }
}
