package dev.millrace.schemas.client;

import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/** The registry refuses a schema or a login. Every record would fail in the same way, and a retry does not help. */
public final class RegistryRefusedException extends ConfigException {

    /** The HTTP status; 0 for a refusal without one. */
    private final int status;

    public RegistryRefusedException(String message) {
        this(message, null);
    }

    public RegistryRefusedException(@Nullable String message, @Nullable Throwable cause) {
        this(message, cause, false);
    }

    public RegistryRefusedException(@Nullable String message, @Nullable Throwable cause, boolean incompatible) {
        this(message, cause, incompatible ? 409 : 0);
    }

    RegistryRefusedException(@Nullable String message, @Nullable Throwable cause, int status) {
        super(message);
        initCause(cause);
        this.status = status;
    }

    /** Returns whether the registry refuses a schema because of its subject's compatibility level. */
    public boolean isIncompatible() {
        return status == 409;
    }

    /** Returns whether the login is missing or wrong. */
    public boolean lacksLogin() {
        return status == 401;
    }
}
