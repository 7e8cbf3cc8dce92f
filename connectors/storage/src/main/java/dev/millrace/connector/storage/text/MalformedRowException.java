package dev.millrace.connector.storage.text;

import dev.millrace.connector.support.BadRowException;
import dev.millrace.rows.contract.problem.Text;
import org.jspecify.annotations.Nullable;

/**
 * A malformed row. The message is the reason without the row's contents, because it is logged; the caller knows file, line
 * and offset.
 */
public final class MalformedRowException extends BadRowException {

    private static final int SHOWN_CHARACTERS_MAX = 40;

    private final @Nullable String value;

    public MalformedRowException(Object reason) {
        this(reason, null);
    }

    /**
     * Creates the exception.
     *
     * @param value the text of the wrong column
     */
    public MalformedRowException(Object reason, @Nullable String value) {
        super(reason);
        this.value = value;
    }

    /** Takes the reason from a {@linkplain Text#format template}. */
    public static MalformedRowException of(String template, @Nullable Object... values) {
        return new MalformedRowException(Text.format(template, values));
    }

    /** Returns the reason with the beginning of the wrong value, for a user who has to correct this row. */
    public Text explanation() {
        if (value == null) {
            return Text.of(this);
        }
        String shown =
                value.length() <= SHOWN_CHARACTERS_MAX ? value : value.substring(0, SHOWN_CHARACTERS_MAX) + "...";
        return Text.of(this, ": '" + shown.replaceAll("\\p{Cntrl}", " ") + "'");
    }
}
