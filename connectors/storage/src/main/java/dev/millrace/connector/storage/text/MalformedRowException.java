package dev.millrace.connector.storage.text;

import org.jspecify.annotations.Nullable;

/**
 * A malformed row. The message is the reason without the row's contents, because it is logged; the caller knows file, line
 * and offset. Has no stack trace, since a bad file has many such rows.
 */
public final class MalformedRowException extends Exception {

    private static final int SHOWN_CHARACTERS_MAX = 40;

    private final @Nullable String value;

    public MalformedRowException(String reason) {
        this(reason, null);
    }

    /**
     * Creates the exception.
     *
     * @param value the text of the wrong column
     */
    public MalformedRowException(String reason, @Nullable String value) {
        super(reason, null, false, false);
        this.value = value;
    }

    /** Returns the reason, which is never null, unlike {@link #getMessage()} by its declaration. */
    public String reason() {
        return String.valueOf(getMessage());
    }

    /** Returns the reason with the beginning of the wrong value, for a user who has to correct this row. */
    public String explanation() {
        if (value == null) {
            return reason();
        }
        String shown =
                value.length() <= SHOWN_CHARACTERS_MAX ? value : value.substring(0, SHOWN_CHARACTERS_MAX) + "...";
        return reason() + ": '" + shown.replaceAll("\\p{Cntrl}", " ") + "'";
    }
}
