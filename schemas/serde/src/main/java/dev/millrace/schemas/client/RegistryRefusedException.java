package dev.millrace.schemas.client;

import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/** The registry refuses a schema or a login. Every record would fail in the same way, and a retry does not help. */
public final class RegistryRefusedException extends ConfigException {

    public RegistryRefusedException(String message) {
        super(message);
    }

    public RegistryRefusedException(@Nullable String message, @Nullable Throwable cause) {
        super(message);
        initCause(cause);
    }
}
