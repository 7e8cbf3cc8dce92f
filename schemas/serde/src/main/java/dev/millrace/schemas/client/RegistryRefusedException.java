package dev.millrace.schemas.client;

import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/** The registry refuses a schema or a login. Every record would fail in the same way, and a retry does not help. */
public final class RegistryRefusedException extends ConfigException {

    private final boolean incompatible;

    public RegistryRefusedException(String message) {
        this(message, null);
    }

    public RegistryRefusedException(@Nullable String message, @Nullable Throwable cause) {
        this(message, cause, false);
    }

    public RegistryRefusedException(@Nullable String message, @Nullable Throwable cause, boolean incompatible) {
        super(message);
        initCause(cause);
        this.incompatible = incompatible;
    }

    /** Returns whether the registry refuses a schema because of its subject's compatibility level. */
    public boolean isIncompatible() {
        return incompatible;
    }
}
