package dev.millrace.connector.values;

import org.jspecify.annotations.Nullable;

/**
 * A value that a conversion would change. Names the field and the cause, never the value. Has no stack trace, since a
 * wrong topic has many such values.
 */
public final class ValueException extends Exception {

    private final @Nullable String field;
    private final String reason;

    /** Creates the exception. The reason goes on from the field's name: "has a fraction". */
    public ValueException(String reason) {
        this(null, reason);
    }

    private ValueException(@Nullable String field, String reason) {
        super((field == null ? "the value" : "field " + Printable.line(field)) + " " + reason, null, false, false);
        this.field = field;
        this.reason = reason;
    }

    /** Returns this failure as one of a field, or of a nested field within it. */
    public ValueException in(String name) {
        return new ValueException(field == null ? name : name + "." + field, reason);
    }

    /** Returns the cause without the field. */
    public String reason() {
        return reason;
    }

    /** Returns field and cause: "field price has a fraction". */
    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
