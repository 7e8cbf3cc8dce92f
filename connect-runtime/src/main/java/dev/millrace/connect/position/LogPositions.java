package dev.millrace.connect.position;

import dev.millrace.connect.position.PositionRecord.Lineage;
import dev.millrace.connect.position.PositionRecord.Posting;
import dev.millrace.connect.position.WriterHistory.State;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the positions in the sources' logs, such as LSNs, that a sink's tables show. A mirror tells one with each announcement, and in a
 * note when its log has moved on without a change. Another note lists the topics that those don't hold for. One thread at a time.
 */
public final class LogPositions {
    static final String MOVED = "log-position";
    static final String EXCEPT = "log-position-except";

    /** The position of a mirror's state, and the topics that are not at it. */
    record OfState(String text, Set<String> except) {}

    private final PositionImage image;

    public LogPositions(PositionImage image) {
        this.image = image;
    }

    /** Returns the note which tells that a mirror's last announcement is also the state at a later position. */
    public static Posting moved(String position) {
        return new Posting(MOVED, position);
    }

    /** Returns the note that lists the topics for which a mirror's next positions don't hold, such as those of compared tables. */
    public static Posting except(Set<String> topics) {
        return new Posting(EXCEPT, String.join("\n", topics));
    }

    /**
     * Returns the text of a position or note as a task sends it. A replaced task that wakes late may announce ends that its successor has written,
     * and its own position does not hold for those.
     *
     * @param task a number that is greater for a later task
     */
    public static String signed(long task, String text) {
        return task + " " + text;
    }

    /** Returns the last position of a mirror; null without one. */
    public @Nullable String ofMirror(String connector) {
        State last = image.writer(connector).at(Long.MAX_VALUE);
        return last == null || last.inLog() == null ? null : last.inLog().text();
    }

    /** Returns the positions that a reader has reached, by topic and then by mirror. A mirror is left out if the topic is at none of its positions. */
    public Map<String, Map<String, String>> of(ReadEnds reader) {
        Map<String, Map<String, String>> found = new HashMap<>();
        image.byWriter(reader.topics()).forEach((writer, topics) -> {
            State shown = reader.lastStateOf(writer, topics);
            if (shown != null) {
                Lineage input = shown.input();
                Map<String, String> ofInput = input == null ? Map.of() : ofInput(input);
                topics.stream()
                        .filter(shown.ends()::has)
                        .forEach(topic ->
                                found.put(topic, input == null ? ofState(writer, shown, Set.of(topic)) : ofInput));
            }
        });
        return found;
    }

    private Map<String, String> ofInput(Lineage input) {
        Map<String, String> byMirror = new TreeMap<>();
        image.byWriter(input.sources().keySet())
                .forEach((mirror, topics) -> byMirror.putAll(ofState(mirror, mirror.readBy(input, topics), topics)));
        return byMirror;
    }

    private static Map<String, String> ofState(WriterHistory mirror, @Nullable State state, Set<String> topics) {
        OfState position = state == null ? null : state.inLog();
        return position != null && Collections.disjoint(position.except, topics)
                ? Map.of(mirror.name, position.text)
                : Map.of();
    }
}
