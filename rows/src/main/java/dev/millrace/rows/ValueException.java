package dev.millrace.rows;

import org.jspecify.annotations.Nullable;

/**
 * A value that a conversion would change. Names the field and the cause, never the value. Has no stack trace, since a
 * wrong topic has many such values.
 */
public final class ValueException extends Exception {
    private final @Nullable String path;
    private final @Nullable String innermostField;
    private final String reason;

    /** Creates the exception. The reason goes on from the field's name: "has a fraction". */
    public ValueException(String reason) {
        this(null, null, reason);
    }

    private ValueException(@Nullable String path, @Nullable String innermostField, String reason) {
        super((path == null ? "the value" : "field " + Printable.line(path)) + " " + reason, null, false, false);
        this.path = path;
        this.innermostField = innermostField;
        this.reason = reason;
    }

    /** Returns this failure as one of a field, or of a nested field within it. */
    public ValueException in(String name) {
        return path == null
                ? new ValueException(name, name, reason)
                : new ValueException(name + "." + path, innermostField, reason);
    }

    /** Returns this failure with advice after its reason. */
    public ValueException withRemedy(String remedy) {
        return new ValueException(path, innermostField, reason + ": " + remedy);
    }

    /** Returns the cause without the field. */
    public String reason() {
        return reason;
    }

    /** Returns the field that holds the value itself; null for a whole key or value. */
    public @Nullable String innermostField() {
        return innermostField;
    }

    /** Returns field and cause: "field price has a fraction". */
    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
