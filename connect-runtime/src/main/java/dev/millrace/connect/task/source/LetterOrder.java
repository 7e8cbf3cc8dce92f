package dev.millrace.connect.task.source;

import dev.millrace.connect.task.TaskClock;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.connect.source.SourceRecord;

/**
 * Keeps a source's record out of the millisecond of an earlier dead letter of its key. A replay has only their timestamps to
 * tell which is newer. Task's thread only.
 */
public final class LetterOrder {

    private final TaskClock clock;

    /** The hashes of the keys that have a letter in {@link #lastLetterMs}. */
    private final Set<Integer> keys = new HashSet<>();

    private long lastLetterMs;

    public LetterOrder(TaskClock clock) {
        this.clock = clock;
    }

    void onLetterSent(SourceRecord record) {
        long nowMs = clock.nowMs();
        if (nowMs != lastLetterMs) {
            keys.clear();
        }
        lastLetterMs = nowMs;
        keys.add(hash(record));
    }

    /** Waits for the next millisecond if a letter of the record's key has the present one. */
    void beforeSend(SourceRecord record) {
        if (keys.isEmpty()) {
            return;
        }
        boolean waits = keys.contains(hash(record));
        while (waits && clock.nowMs() == lastLetterMs) {
            waits = clock.pause(1);
        }
        if (clock.nowMs() != lastLetterMs) {
            keys.clear();
        }
    }

    private static int hash(SourceRecord record) {
        return record.key() instanceof byte[] bytes ? Arrays.hashCode(bytes) : Objects.hashCode(record.key());
    }
}
