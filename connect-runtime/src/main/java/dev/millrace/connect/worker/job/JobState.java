package dev.millrace.connect.worker.job;

import dev.millrace.rows.Lasting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Owns the disk and the memory that a worker's jobs have for their state. It has no thread until a job has had state here. Thread-safe. */
public final class JobState implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(JobState.class);

    private static final int SWEEPS_PER_DELAY = 10;

    private final JobSettings settings;
    private final Supplier<Set<String>> resting;
    private final InstantSource clock;
    private final StateFolders folders;
    private final Map<Class<?>, Object> budgets = new HashMap<>();

    private @Nullable ScheduledExecutorService sweeper;
    private boolean closed;

    /** @param resting returns the application ids of the jobs that are stopped or have failed here */
    public JobState(JobSettings settings, Supplier<Set<String>> resting, InstantSource clock) {
        this.settings = settings;
        this.resting = resting;
        this.clock = clock;
        this.folders = new StateFolders(settings.stateDir(), settings.cleanupDelayMs());
    }

    /** Begins to look after the folders from before the worker's start. */
    public void start() {
        if (Files.isDirectory(settings.stateDir())) {
            startSweeper();
        }
    }

    public Path directory() {
        return settings.stateDir();
    }

    /** Keeps a job's folder until the result is closed. */
    public AutoCloseable use(String applicationId, String generation) {
        startSweeper();
        return folders.use(applicationId, generation);
    }

    public synchronized <T> T memory(Class<T> type, LongFunction<T> create) {
        return type.cast(budgets.computeIfAbsent(type, first -> create.apply(settings.stateMemoryBytes())));
    }

    private synchronized void startSweeper() {
        if (sweeper == null && !closed) {
            sweeper = Executors.newSingleThreadScheduledExecutor(work -> {
                // Inherited thread locals would keep the first task and its classes.
                var thread = new Thread(null, work, "job-state-cleaner", 0, false);
                thread.setDaemon(true);
                return thread;
            });
            long intervalMs = settings.cleanupDelayMs() / SWEEPS_PER_DELAY;
            var unused = sweeper.scheduleWithFixedDelay(
                    new Lasting(this::sweep), intervalMs, intervalMs, TimeUnit.MILLISECONDS);
        }
    }

    /** Deletes a job's folder soon, unless an instance uses it. */
    public synchronized void drop(String applicationId) {
        if (sweeper != null && !closed) {
            sweeper.execute(() -> {
                try {
                    folders.drop(applicationId);
                } catch (IOException e) {
                    LOG.warn("The state of a purged job is not deleted, will try again: error={}", e.toString());
                }
            });
        }
    }

    private void sweep() {
        try {
            folders.sweep(resting.get(), clock.millis());
        } catch (IOException | RuntimeException e) {
            LOG.warn("Unused state of jobs is not deleted, will try again: error={}", e.toString());
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (sweeper != null) {
            sweeper.shutdown();
        }
    }
}
