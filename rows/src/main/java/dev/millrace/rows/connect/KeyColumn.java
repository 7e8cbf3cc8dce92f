package dev.millrace.rows.connect;

import java.util.regex.Pattern;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Names the column of a key that is a single value. The name travels in a header, since other bytes in the key would
 * send a row's later records to another partition.
 */
public final class KeyColumn {

    public static final String HEADER = "__key.column";

    /** Connect's default header converter reads other names, such as 007 or null, as values of other types. */
    private static final Pattern PLAIN = Pattern.compile("(?is)(?!true|false|null)[\\p{L}_].*");

    private static final String QUOTE = "\"";

    private KeyColumn() {}

    /** Returns the header for a column. A name that could be read as something other than text is in double quotes. */
    public static Header header(String name) {
        return new ConnectHeaders()
                .addString(HEADER, PLAIN.matcher(name).matches() ? name : QUOTE + name + QUOTE)
                .lastWithName(HEADER);
    }

    /** Returns the name that the record's source has given; null without one. */
    public static @Nullable String of(ConnectRecord<?> record) {
        String text = HeaderText.of(record, HEADER);
        if (text == null) {
            return null;
        }
        boolean isQuoted = text.length() > 1 && text.startsWith(QUOTE) && text.endsWith(QUOTE);
        return isQuoted ? text.substring(1, text.length() - 1) : text;
    }
}
