package dev.millrace.operations.cluster;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Shares an expensive answer among requests. It is loaded in the background, once at a time, and only when a request finds
 * it too old. Any thread.
 */
public final class Snapshot<T> {
    /** A value with the time at which its load began. */
    public record Taken<T>(T value, long atMs) {}

    /** The pause after a slow load, as a multiple of its duration. */
    static final int REST_FACTOR = 4;

    private final Supplier<T> load;
    private final long ageMsMax;
    private final Executor background;
    private final LongSupplier clockMs;

    private @Nullable Taken<T> latest;
    private @Nullable RuntimeException failure;
    private @Nullable Load loading;
    private long dueMs = Long.MIN_VALUE;

    /** Counts the invalidations, so that an earlier load can be told from the present one. */
    private long generation;

    public Snapshot(Supplier<T> load, Duration ageMax, Executor background, LongSupplier clockMs) {
        this.load = load;
        this.ageMsMax = ageMax.toMillis();
        this.background = background;
        this.clockMs = clockMs;
    }

    /**
     * Returns the newest value at the deadline, or a recent one soon if the load is slow; empty if the first load is still under way.
     *
     * @throws RuntimeException the failure of the latest load, until a load succeeds
     */
    public Optional<Taken<T>> get(Deadline deadline) {
        Load awaited = loadIfDue();
        if (awaited != null) {
            awaited.await(deadline, ageMs());
        }
        return current();
    }

    /** Starts a load if one is due, so that it runs while the caller waits for another snapshot. */
    public void refresh() {
        loadIfDue();
    }

    /** Discards the value, and the result of a load that is under way. */
    public synchronized void invalidate() {
        generation++;
        latest = null;
        failure = null;
        loading = null;
        dueMs = Long.MIN_VALUE;
    }

    private synchronized long ageMs() {
        return latest == null ? Long.MAX_VALUE : clockMs.getAsLong() - latest.atMs();
    }

    private synchronized Optional<Taken<T>> current() {
        if (failure != null) {
            throw failure;
        }
        return Optional.ofNullable(latest);
    }

    private synchronized @Nullable Load loadIfDue() {
        if (loading == null && clockMs.getAsLong() >= dueMs) {
            var started = new Load();
            loading = started;
            long current = generation;
            background.execute(() -> load(current, started));
        }
        return loading;
    }

    private void load(long ofGeneration, Load started) {
        long startMs = clockMs.getAsLong();
        Taken<T> taken = null;
        RuntimeException error = null;
        try {
            taken = new Taken<>(load.get(), startMs);
        } catch (RuntimeException e) {
            error = e;
        } finally {
            finish(ofGeneration, taken, error, startMs);
            started.finish();
        }
    }

    private synchronized void finish(
            long ofGeneration, @Nullable Taken<T> taken, @Nullable RuntimeException error, long startMs) {
        if (ofGeneration == generation) {
            long nowMs = clockMs.getAsLong();
            loading = null;
            latest = taken;
            failure = error;
            long restMs = error == null ? REST_FACTOR * Math.min(ageMsMax, nowMs - startMs) : 0;
            dueMs = nowMs + Math.max(ageMsMax, restMs);
        }
    }
}
