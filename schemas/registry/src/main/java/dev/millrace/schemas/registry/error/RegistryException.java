package dev.millrace.schemas.registry.error;

import org.jspecify.annotations.Nullable;

/** A refused request. Nothing was written. The message is one line for the user. */
public final class RegistryException extends RuntimeException {

    /** A message may quote a schema, which can have a megabyte. */
    private static final int MESSAGE_CHARS_MAX = 4_000;

    private final ErrorCode code;

    public RegistryException(ErrorCode code, String message) {
        this(code, message, null);
    }

    public RegistryException(ErrorCode code, String message, @Nullable Throwable cause) {
        super(oneLine(message), cause);
        this.code = code;
    }

    private static String oneLine(String message) {
        String cut = message.length() > MESSAGE_CHARS_MAX ? message.substring(0, MESSAGE_CHARS_MAX) + "..." : message;
        return cut.replace('\n', ' ').replace('\r', ' ');
    }

    public ErrorCode code() {
        return code;
    }

    public String line() {
        return String.valueOf(getMessage());
    }
}
