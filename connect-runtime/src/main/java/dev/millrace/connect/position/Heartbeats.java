package dev.millrace.connect.position;

import dev.millrace.connect.position.PositionRecord.Posting;
import dev.millrace.rows.contract.SourceTime;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The note by which a mirror tells that its last position has all changes up to a time. It is a note, so that workers of earlier releases
 * can skip it. Its text has that time, and then {@code topic=time} for each older topic, separated by blanks.
 * An answer to {@link Waits} has the same form, with the numbers of requests in place of times.
 */
public final class Heartbeats {
    private static final String NAME = "heartbeat";
    private static final String ANSWER = "answer";

    private Heartbeats() {}

    public static Posting of(SourceTime time) {
        return new Posting(NAME, textOf(time));
    }

    /** Returns the note which tells that the last position has all changes from before some requests. */
    public static Posting answer(SourceTime requests) {
        return new Posting(ANSWER, textOf(requests));
    }

    private static String textOf(SourceTime time) {
        var text = new StringBuilder().append(time.ms());
        time.older()
                .forEach((topic, ms) ->
                        text.append(' ').append(topic).append('=').append(ms));
        return text.toString();
    }

    /** Returns whether a record is a heartbeat, or the position of the log that comes with one. Neither brings records to read. */
    public static boolean isPeriodic(@Nullable PositionRecord record) {
        return record instanceof Posting note
                && (isHeartbeat(note) || note.name().equals(LogPositions.MOVED));
    }

    static boolean isHeartbeat(Posting note) {
        return note.name().equals(NAME);
    }

    static boolean isAnswer(Posting note) {
        return note.name().equals(ANSWER);
    }

    static SourceTime timeOf(Posting heartbeat) {
        String[] words = heartbeat.text().split("[ =]", -1);
        Map<String, Long> older = new HashMap<>();
        for (int i = 1; i < words.length; i += 2) {
            older.put(words[i], Long.parseLong(words[i + 1]));
        }
        return new SourceTime(Long.parseLong(words[0]), older);
    }
}
