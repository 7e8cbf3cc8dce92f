package dev.millrace.connector.storage.store;

import org.jspecify.annotations.Nullable;

/** A request that has failed, and may succeed later. It may have taken effect. */
public final class UnavailableException extends StoreException {

    public UnavailableException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
