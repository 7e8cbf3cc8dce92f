package dev.millrace.connect.json;

import com.fasterxml.jackson.core.JsonStreamContext;
import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.kafka.connect.errors.DataException;

/**
 * Names the field at which a parser or generator stands.
 *
 * @param part the name of the whole document, such as "key"
 * @param enveloped whether the outermost object holds schema and payload
 */
record Place(String part, boolean enveloped) {

    /** Returns the error for the current field. {@code problem} is the rest of the sentence, without the field's content. */
    DataException refuse(JsonStreamContext context, String problem) {
        return new DataException(name(context) + " " + problem);
    }

    /** Returns the start of a sentence about the current field. */
    String name(JsonStreamContext context) {
        Deque<String> names = new ArrayDeque<>();
        for (JsonStreamContext level = context; level != null; level = level.getParent()) {
            if (level.inObject() && level.getCurrentName() != null) {
                names.addFirst(level.getCurrentName());
            }
        }
        if (enveloped) {
            names.pollFirst();
        }
        return (names.isEmpty() ? "The " : "Field " + String.join(".", names) + " of the ") + part;
    }
}
