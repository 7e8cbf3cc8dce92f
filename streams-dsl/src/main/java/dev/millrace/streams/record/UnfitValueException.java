package dev.millrace.streams.record;

import org.apache.kafka.common.errors.SerializationException;
import org.jspecify.annotations.Nullable;

/** A value can't be read or written exactly. The message names types and fields, never the value. */
public final class UnfitValueException extends SerializationException {

    private final boolean placed;

    public UnfitValueException(String problem) {
        this(problem, null);
    }

    public UnfitValueException(String problem, @Nullable Throwable cause) {
        this(problem, cause, false);
    }

    private UnfitValueException(String problem, @Nullable Throwable cause, boolean placed) {
        super(problem, cause);
        this.placed = placed;
    }

    /** Returns this failure with the innermost component in its message. */
    public UnfitValueException at(String component) {
        return placed ? this : new UnfitValueException(component + ": " + getMessage(), getCause(), true);
    }
}
