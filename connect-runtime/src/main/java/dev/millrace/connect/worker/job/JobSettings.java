package dev.millrace.connect.worker.job;

import java.nio.file.Path;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Range;

/** The worker settings for the state of jobs. */
public record JobSettings(Path stateDir, long stateMemoryBytes, long cleanupDelayMs) {

    public static final String STATE_DIR = "job.state.dir";
    public static final String STATE_MEMORY_MAX_BYTES = "job.state.memory.max.bytes";
    public static final String CLEANUP_DELAY_MS = "job.state.cleanup.delay.ms";

    private static final long MEMORY_BYTES_MIN = 64 * 1024;

    /** Adds the settings to a definition, and returns it. */
    public static ConfigDef define(ConfigDef definition) {
        return definition
                .define(
                        STATE_DIR,
                        ConfigDef.Type.STRING,
                        "data/jobs",
                        new ConfigDef.NonEmptyString(),
                        Importance.MEDIUM,
                        "Folder for the local state of jobs. A server with a broker sets it to `jobs` in the first of `log.dirs`.")
                .define(
                        STATE_MEMORY_MAX_BYTES,
                        ConfigDef.Type.LONG,
                        null,
                        (name, bytes) -> {
                            if (bytes != null) {
                                Range.atLeast(MEMORY_BYTES_MIN).ensureValid(name, bytes);
                            }
                        },
                        Importance.MEDIUM,
                        "Bytes of memory for the stores of all jobs, on and off the heap. Default: half the size of the heap.")
                .define(
                        CLEANUP_DELAY_MS,
                        ConfigDef.Type.LONG,
                        600_000L,
                        Range.atLeast(1_000),
                        Importance.LOW,
                        "Time until the local state of a job that has left the worker is deleted, in milliseconds.");
    }

    public static JobSettings of(AbstractConfig parsed) {
        Long memoryBytes = parsed.getLong(STATE_MEMORY_MAX_BYTES);
        return new JobSettings(
                Path.of(parsed.getString(STATE_DIR)),
                memoryBytes != null ? memoryBytes : Runtime.getRuntime().maxMemory() / 2,
                parsed.getLong(CLEANUP_DELAY_MS));
    }
}
