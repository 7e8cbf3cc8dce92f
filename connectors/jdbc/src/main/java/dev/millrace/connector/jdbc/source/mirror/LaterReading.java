package dev.millrace.connector.jdbc.source.mirror;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a reading of a table that can go on at the worker's checkpoint. The table's offset and the checkpoint both name it, so any new
 * state of the table voids the checkpoint.
 *
 * @param subject a digest of the table's version and of the server. Another server may lack changes that the read rows have
 */
record LaterReading(long startMs, String subject) {

    static final String FIELD = "#reading";

    /** The topic tells which keys have changed since the start, until compaction removes their tombstones: by default after a day. */
    private static final long AGE_MS_MAX = Duration.ofHours(12).toMillis();

    static LaterReading of(MirroredTable table, String server, long startMs) {
        return new LaterReading(startMs, MirroredTable.digest(table.versionText() + server));
    }

    /** Returns the reading that a checkpoint and a table's offset both name, if it can still go on; else null. */
    static @Nullable LaterReading stored(
            MirroredTable table, Map<String, ?> offset, Map<String, ?> checkpoint, String server, long nowMs) {
        if (!(checkpoint.get(FIELD) instanceof String id) || !id.equals(offset.get(FIELD))) {
            return null;
        }
        LaterReading reading = of(table, server, Long.parseLong(id.substring(0, id.indexOf(' '))));
        return reading.id().equals(id) && nowMs - reading.startMs < AGE_MS_MAX ? reading : null;
    }

    String id() {
        return startMs + " " + subject;
    }

    /** Returns an offset that also names this reading. */
    Map<String, Object> addTo(Map<String, ?> offset) {
        Map<String, Object> named = new HashMap<>(offset);
        named.put(FIELD, id());
        return named;
    }
}
