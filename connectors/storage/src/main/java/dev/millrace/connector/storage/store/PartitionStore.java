package dev.millrace.connector.storage.store;

import java.io.IOException;

/** Stores the manifest and the staged files of one topic partition. Each call can be repeated after a failure. */
public interface PartitionStore {

    /** A read of the manifest, and the writes that depend on it. */
    interface Change<T> {
        T run() throws IOException;
    }

    /** Runs a change so that no other task writes between its read and its write: that task waits, or this write fails. */
    <T> T locked(Change<T> change) throws IOException;

    /**
     * Returns {@link Manifest#EMPTY} when nothing of the partition has been written.
     *
     * @throws IllegalArgumentException when the manifest is damaged
     */
    Manifest read() throws IOException;

    void write(Manifest manifest) throws IOException;

    /** Begins a file for the owner of the last written manifest. Readers can't see it until it is published. */
    StagedFile stage(String target);

    /** @throws org.apache.kafka.connect.errors.ConnectException when a complete staged file is known to be gone */
    void requireStaged(Manifest.Move move);

    /**
     * Gives the files of the stored manifest their final names, as far as they lack them.
     *
     * @throws LostFileException when the store has dropped one
     */
    void publish(Manifest manifest) throws IOException;

    /** Releases what earlier files have left. Call it when all staged files are published. */
    void tidy() throws IOException;

    /** Deletes the staged files. Call it when the stored manifest has none of them. */
    void discardStaged() throws IOException;
}
