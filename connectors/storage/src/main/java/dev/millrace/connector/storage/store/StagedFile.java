package dev.millrace.connector.storage.store;

import java.io.IOException;
import java.nio.ByteBuffer;

/** A file that readers can't see yet. Each call can be repeated after a failure. One thread at a time. */
public interface StagedFile {

    /** Takes the resources for writing. Until then a staged file has none. */
    void open() throws IOException;

    /** Writes at least one byte, and advances the buffer by the bytes that were written. */
    void write(ByteBuffer bytes) throws IOException;

    /** Makes the contents durable, and returns the file's entry for a manifest. */
    Manifest.Move complete() throws IOException;

    /** Releases the resources of an unfinished file. */
    void abandon() throws IOException;
}
