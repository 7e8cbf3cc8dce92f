package dev.millrace.broker.log.disk;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Thrown if the disk is full. The data was not written; the same operation may succeed later. */
public final class DiskFullException extends IOException {
    private static final long serialVersionUID = 1L;

    public DiskFullException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
