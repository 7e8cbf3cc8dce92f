package dev.millrace.connector.storage.store.local;

import java.io.IOException;

/** The disk has failed to store a file. Its records have to be read again. */
final class FlushException extends IOException {

    FlushException(String file, IOException cause) {
        super("the disk did not store " + file + ": " + cause.getMessage(), cause);
    }
}
