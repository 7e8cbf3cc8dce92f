package dev.millrace.connect.worker.deadletter;

import java.util.UUID;
import org.apache.kafka.clients.producer.Producer;
import org.jspecify.annotations.Nullable;

/** The place that a replay writes to. A replay looks at all its letters, then at the later records, and then sends. */
interface ReplayTarget extends AutoCloseable {

    /** A letter that may be replayed. It does not hold the letter's content. */
    interface Candidate {

        /** Returns the topic that the letter is delivered to, or as a record of; null if a transformation drops it. */
        @Nullable
        String topic();

        /** Compares the letter with the later records, once they are read. */
        Age age();

        /**
         * Sends the records that deliver the letter and mark it as replayed.
         *
         * @throws org.apache.kafka.connect.errors.DataException when the letter has to stay in the queue
         */
        void send(ConnectorQueue.Letter letter, Producer<byte[], byte[]> producer);
    }

    /**
     * Checks a letter that the caller has asked for.
     *
     * @throws org.apache.kafka.connect.errors.DataException when the letter has to stay in the queue
     */
    Candidate add(ConnectorQueue.Letter letter);

    /** Notes a letter that this replay leaves alone. */
    default void pass(ConnectorQueue.Letter letter) {}

    void readLaterRecords();

    /** Ends the writes of the transaction. */
    default void finish(Producer<byte[], byte[]> producer) {}

    /** Returns a value that only letters of the same record share, or null if unknown. A crash can leave two such letters. */
    default @Nullable UUID origin(ConnectorQueue.Letter letter) {
        return null;
    }

    @Override
    void close();
}
