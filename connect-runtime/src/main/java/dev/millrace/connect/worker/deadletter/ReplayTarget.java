package dev.millrace.connect.worker.deadletter;

import java.util.List;
import java.util.UUID;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/** Turns dead letters into the writes that replay them. */
interface ReplayTarget extends AutoCloseable {

    /**
     * Returns the records that deliver a letter and mark it as replayed.
     *
     * @throws org.apache.kafka.connect.errors.DataException when the letter has to stay in the queue
     */
    List<ProducerRecord<byte[], byte[]>> records(ConnectorQueue.Letter letter);

    /** Returns a value that only letters of the same record share, or null if unknown. A crash can leave two such letters. */
    default @Nullable UUID identity(ConnectorQueue.Letter letter) {
        return null;
    }

    @Override
    default void close() {}
}
