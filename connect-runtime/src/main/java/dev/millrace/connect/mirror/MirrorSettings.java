package dev.millrace.connect.mirror;

import dev.millrace.rows.connect.Mirror;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a source whose topics the worker keeps equal to its tables.
 *
 * @param intervalMs null for the default
 */
public record MirrorSettings(@Nullable Long intervalMs) {

    public static final String INTERVAL_MS = "mirror.interval.ms";
    public static final long ONCE = -1;

    private static final long USUAL_PAUSE_MS = 30_000;
    private static final int PAUSE_PER_WORK = 10;

    /** Adds the settings to a definition, and returns it. */
    public static ConfigDef define(ConfigDef definition) {
        return definition
                .define(
                        Mirror.ENABLE,
                        ConfigDef.Type.BOOLEAN,
                        false,
                        ConfigDef.Importance.MEDIUM,
                        "Whether the worker compares a source's tables with its topics, and sends new, changed and deleted rows.")
                .define(
                        INTERVAL_MS,
                        ConfigDef.Type.LONG,
                        USUAL_PAUSE_MS,
                        ConfigDef.Range.atLeast(ONCE),
                        ConfigDef.Importance.MEDIUM,
                        "The pause between two comparisons, or -1 for one at each start. Unless it is set, it is at least ten times the last one's duration.");
    }

    public static MirrorSettings of(Map<String, String> config) {
        String interval = config.get(INTERVAL_MS);
        return new MirrorSettings(interval == null ? null : Long.valueOf(interval.strip()));
    }

    /** @throws ConnectException when one task would not see all rows, or its offsets could tell of other records than its topics have */
    public static void requireFitting(Map<String, String> config, boolean commitsEachPoll) {
        if (!config.getOrDefault("tasks.max", "1").strip().equals("1")) {
            throw new ConnectException("A mirror has one task: set tasks.max=1");
        }
        if (!commitsEachPoll) {
            throw new ConnectException(
                    "A mirror needs transactions: set exactly.once.source.support=enabled on the workers, and remove transaction.boundary");
        }
    }

    public boolean follows() {
        return intervalMs == null || intervalMs != ONCE;
    }

    /** Returns the start of the next comparison. */
    public long nextStartMs(long startMs, long endMs) {
        if (intervalMs == null) {
            return endMs + Math.max(USUAL_PAUSE_MS, PAUSE_PER_WORK * (endMs - startMs));
        }
        return follows() ? endMs + Math.min(intervalMs, Long.MAX_VALUE - endMs) : Long.MAX_VALUE;
    }
}
