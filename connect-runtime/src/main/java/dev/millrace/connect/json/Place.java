package dev.millrace.connect.json;

import com.fasterxml.jackson.core.StreamReadConstraints;
import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.kafka.connect.errors.DataException;
import org.jspecify.annotations.Nullable;

/** The field that is being read or written: names it in errors, and limits its depth. Thread-safe without {@link #moveTo}. */
final class Place {

    private static final int DEPTH_MAX = StreamReadConstraints.DEFAULT_MAX_DEPTH;

    private final String part;
    private final @Nullable Place outer;
    private final int depth;
    private @Nullable String field;

    /** @param part the name of the whole document, such as "key" */
    Place(String part) {
        this(part, null, 0);
    }

    private Place(String part, @Nullable Place outer, int depth) {
        this.part = part;
        this.outer = outer;
        this.depth = depth;
    }

    String part() {
        return part;
    }

    /** Returns the place of the content of an array or object that starts here. */
    Place enter() {
        if (depth == DEPTH_MAX) {
            throw beyondLimit(DEPTH_MAX + " levels of nesting");
        }
        return new Place(part, this, depth + 1);
    }

    void moveTo(String field) {
        this.field = field;
    }

    /** Returns the error for the current field. {@code problem} is the rest of the sentence, without the field's content. */
    DataException refuse(String problem) {
        return new DataException(name() + " " + problem);
    }

    DataException beyondLimit(String limit) {
        return new DataException("The " + part + " exceeds a limit of JSON: " + limit);
    }

    /** Returns the start of a sentence about the current field. */
    String name() {
        Deque<String> names = new ArrayDeque<>();
        for (Place level = this; level != null; level = level.outer) {
            if (level.field != null) {
                names.addFirst(level.field);
            }
        }
        return (names.isEmpty() ? "The " : "Field " + String.join(".", names) + " of the ") + part;
    }
}
