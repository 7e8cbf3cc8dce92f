package dev.millrace.connect.worker.storage;

import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Writes to the config topic, and to the topics that change together with it. One thread at a time. */
public interface ConfigWriter {
    /**
     * Reads the config topic to its end, writes the decided records, and waits until they can be read.
     *
     * @param decide may be called several times; its last result is written
     * @throws ConnectException when a topic could not be written or read
     */
    void write(Supplier<List<ProducerRecord<byte[], byte[]>>> decide);

    /**
     * Returns whether a write is all or nothing, and follows no write that its decision has missed. A failed one has then
     * changed nothing, unless it throws {@link IndeterminateWriteException}.
     */
    default boolean isAtomic() {
        return false;
    }

    /** Returns the writer for the next rollout, which is atomic if the cluster allows it. Any thread. */
    default ConfigWriter forRollout() {
        return this;
    }

    /** Releases the writer's own clients. Any thread. */
    default void close() {}

    /** Returns a writer without transactions. Of two workers that write at once, the later one wins. */
    static ConfigWriter direct(StorageLog log, String topic) {
        return decide -> {
            log.readToEndNow(topic);
            log.readBack(
                    Futures.sendAll(decide.get(), record -> log.append(record.topic(), record.key(), record.value())));
        };
    }
}
