package dev.millrace.connector.storage.store;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A failure of a store, whose message names the thing and the remedy. */
public class StoreException extends IOException {

    public StoreException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    @Override
    @SuppressWarnings(
            "OverrideThrowableToString") // Messages quote failures of I/O, and only this one needs no class name.
    public String toString() {
        return String.valueOf(getMessage());
    }
}
