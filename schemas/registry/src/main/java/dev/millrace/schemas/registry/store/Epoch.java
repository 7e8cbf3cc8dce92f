package dev.millrace.schemas.registry.store;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.errors.TimeoutException;

/** The right to append, until another node takes it. It is useless after any failure. One thread at a time. */
final class Epoch implements AutoCloseable {

    private final String topic;
    private final Producer<byte[], byte[]> producer;

    private Epoch(String topic, Producer<byte[], byte[]> producer) {
        this.topic = topic;
        this.producer = producer;
    }

    /** Fences all earlier writers. Their last transaction has its marker when this returns. */
    static Epoch take(Clients clients, String topic) {
        var epoch = new Epoch(topic, clients.transactionalProducer());
        try {
            epoch.producer.initTransactions();
            return epoch;
        } catch (RuntimeException e) {
            epoch.close();
            throw e instanceof TimeoutException
                    ? new TimeoutException(
                            "no transaction coordinator answers; it needs as many brokers as transaction.state.log.replication.factor",
                            e)
                    : e;
        }
    }

    /**
     * Commits writes in one transaction.
     *
     * @return the offset after the last record
     */
    long commit(List<Write> writes, Deadline deadline) {
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        producer.beginTransaction();
        for (Write write : writes) {
            write.records(topic).forEach(record -> sent.add(producer.send(record)));
        }
        producer.commitTransaction();
        return deadline.await(sent.get(sent.size() - 1), "Produce").offset() + 1;
    }

    /** Leaves an open transaction to the next writer. */
    @Override
    public void close() {
        producer.close(Duration.ZERO);
    }
}
