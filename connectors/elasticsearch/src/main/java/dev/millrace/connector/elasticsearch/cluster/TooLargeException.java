package dev.millrace.connector.elasticsearch.cluster;

import java.io.IOException;

/** A response that was given up, since it would take too much memory. */
public final class TooLargeException extends IOException {

    TooLargeException(int bytesMax, Exception cause) {
        super("a response needs more memory than " + bytesMax + " bytes of JSON may take", cause);
    }
}
