package dev.millrace.streams.record;

import dev.millrace.rows.ValueException;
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

    /** Takes the failure of a codec or a conversion, whose fields have the names of components. */
    public UnfitValueException(ValueException cause) {
        this(
                (cause.innermostField() == null ? "" : cause.innermostField() + ": ") + "the value " + cause.reason(),
                null,
                cause.innermostField() != null);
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
