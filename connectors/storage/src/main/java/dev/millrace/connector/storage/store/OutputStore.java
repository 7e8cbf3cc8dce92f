package dev.millrace.connector.storage.store;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;

/** The folder that a sink writes to. Names are relative to it. */
public interface OutputStore {

    /** Work on one of several files. */
    interface Action<T> {
        void run(T item) throws IOException;
    }

    Location folder();

    /** Checks the folder as far as that is possible without a write. */
    void check() throws IOException;

    void create() throws IOException;

    boolean exists(String name) throws IOException;

    /** Returns whether a name with other characters than ASCII reaches its readers as UTF-8. */
    boolean takesUnicodeNames();

    /** Returns the store of a topic partition, whose manifest has this name. */
    PartitionStore partition(String manifest, String connector, TopicPartition partition);

    /** Returns a local folder for rows that exceed the memory. */
    Path scratchFolder();

    /** Returns the memory that an open staged file may take. */
    long stagingBytes();

    /** Returns the size at which a file must be finished. */
    long fileBytesMax();

    /** Runs the action for each item, on several threads if that hides the store's latency. Ends after the first failure. */
    <T> void forEach(Collection<T> items, Action<T> action) throws IOException;

    /** Returns whether a failure may pass by itself. */
    boolean isTransient(IOException failure);

    /** Returns a failure in one line; a {@code RetriableException} for a transient one. */
    ConnectException explain(IOException failure);
}
