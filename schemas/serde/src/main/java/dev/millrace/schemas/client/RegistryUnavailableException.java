package dev.millrace.schemas.client;

import org.apache.kafka.common.errors.NetworkException;
import org.jspecify.annotations.Nullable;

/** The registry does not answer. The record is not at fault, and the same call may succeed later. */
public final class RegistryUnavailableException extends NetworkException {

    public RegistryUnavailableException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
