package dev.millrace.schemas.registry.log;

import org.jspecify.annotations.Nullable;

/** The registry's topic can't be read or written. The message is one line for the user. */
public final class LogException extends RuntimeException {

    public enum Kind {
        /** The brokers did not answer in time. A write may or may not be stored. */
        TIMEOUT,
        /** Another product's running registry owns the topic. Nothing was written. */
        FOREIGN_OWNER,
        /** The brokers refused, or the topic is unfit for a registry. */
        FAILURE
    }

    private final Kind kind;

    public LogException(Kind kind, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }
}
