package dev.millrace.connect.health;

import dev.millrace.rows.contract.SourceTime;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the source's times of the positions that a sink has written, by the mirror or job that it reads. They outlast its tasks, and the
 * workers' memory of old positions. One thread.
 */
public final class WrittenTimes {
    private Map<String, SourceTime> last;

    /** @param inherited the times that were last published for this part */
    public WrittenTimes(Map<String, SourceTime> inherited) {
        this.last = inherited;
    }

    /** Returns the times that all of several tasks have reached. */
    public static Map<String, SourceTime> earliest(Stream<Map<String, SourceTime>> ofTasks) {
        Map<String, SourceTime> all = new HashMap<>();
        ofTasks.forEach(ofTask -> ofTask.forEach((writer, time) -> all.merge(writer, time, SourceTime::min)));
        return all;
    }

    /**
     * Returns the times for a task.
     *
     * @param found what the task has last found; null until it has its partitions
     */
    public Map<String, SourceTime> ofTask(@Nullable Map<String, SourceTime> found) {
        if (found != null) {
            Map<String, SourceTime> next = new HashMap<>(found);
            last.forEach((writer, before) ->
                    next.computeIfPresent(writer, (same, time) -> time.ms() < before.ms() ? before : time));
            last = next;
        }
        return last;
    }

    /** Forgets all times, and returns none. */
    public Map<String, SourceTime> clear() {
        last = Map.of();
        return last;
    }

    /** Returns the times for the connector, which shows its tasks' last ones while those have none. */
    public Map<String, SourceTime> ofConnector(Stream<Map<String, SourceTime>> ofTasks) {
        Map<String, SourceTime> present = earliest(ofTasks);
        if (present.isEmpty()) {
            return last;
        }
        last = present;
        return Map.of();
    }
}
