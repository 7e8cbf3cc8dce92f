package dev.millrace.connect.position;

import dev.millrace.connect.position.PositionRecord.Posting;
import dev.millrace.rows.contract.SourceTime;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The note by which a mirror tells that its last position has all changes up to a time. It is a note, so that workers of earlier releases
 * can skip it. Its text has that time, and then {@code topic=time} for each older topic, separated by blanks.
 */
public final class Heartbeats {
    private static final String NAME = "heartbeat";

    private Heartbeats() {}

    public static Posting of(SourceTime time) {
        var text = new StringBuilder().append(time.ms());
        time.older()
                .forEach((topic, ms) ->
                        text.append(' ').append(topic).append('=').append(ms));
        return new Posting(NAME, text.toString());
    }

    public static boolean isHeartbeat(@Nullable PositionRecord record) {
        return record instanceof Posting posting && posting.name().equals(NAME);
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
