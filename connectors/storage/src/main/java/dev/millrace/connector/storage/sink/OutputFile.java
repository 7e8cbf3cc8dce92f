package dev.millrace.connector.storage.sink;

import dev.millrace.connector.storage.store.Manifest;
import java.io.IOException;

/** A file that is not finished. After an {@link IOException} the same call can be repeated. One thread at a time. */
sealed interface OutputFile permits StreamedFile, SpooledFile {

    FileLayout layout();

    long records();

    /** Estimates the file's size. */
    long size();

    /** Adds a row, unless it throws. */
    void write(byte[] row) throws IOException;

    /** Writes the buffered rows, and releases their memory. */
    void releaseBuffer() throws IOException;

    /** Writes the file's end, and waits for the store. */
    Manifest.Move complete() throws IOException;

    void abandon() throws IOException;
}
