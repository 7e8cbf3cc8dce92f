package dev.millrace.broker.partition;

import dev.millrace.broker.log.PartitionLog;
import dev.millrace.broker.log.disk.DiskFullException;
import dev.millrace.broker.statemachine.Loop;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Flushes a log to disk as flush.messages and flush.ms require, and whenever it starts a new segment, so that recovery
 * after a crash reads at most about one segment. Runs one flush at a time on the disk pool; records appended meanwhile
 * share the next one. With flush.messages=1, records count as replicated to this broker only after their flush.
 * Partition's loop only.
 */
final class LogFlusher {

    private static final long NONE = -1;
    private static final long DISK_FULL_RETRY_MS = 1_000;

    private final Loop loop;
    private final Executor diskPool;
    private final PartitionLog log;
    private final Runnable onFlushed;
    private final Consumer<IOException> onFailed;
    private final Consumer<DiskFullException> onFull;

    private long recoveryPoint;

    /** Base offset of the active segment at the latest flush. */
    private long flushedSegment;

    private boolean flushing;
    private boolean stopped;
    private Loop.@Nullable Timer timer;

    /**
     * @param onFlushed runs when the flushed end has advanced
     * @param onFailed receives a failure, after which nothing is flushed
     * @param onFull receives a full disk; the flush is retried
     */
    LogFlusher(
            Loop loop,
            Executor diskPool,
            PartitionLog log,
            Runnable onFlushed,
            Consumer<IOException> onFailed,
            Consumer<DiskFullException> onFull) {
        this.loop = loop;
        this.diskPool = diskPool;
        this.log = log;
        this.onFlushed = onFlushed;
        this.onFailed = onFailed;
        this.onFull = onFull;
        // After a crash, recovered records may exist only in the page cache.
        this.recoveryPoint = Math.max(log.recoveryPoint(), log.logStartOffset());
        this.flushedSegment = recoveryPoint < log.activeBaseOffset() ? NONE : log.activeBaseOffset();
    }

    /** Returns the end of the records that count as stored on this broker. */
    long heldEnd(PartitionConfig config) {
        return config.flushesEveryRecord() ? recoveryPoint : log.logEndOffset();
    }

    void onAppended(PartitionConfig config) {
        if (log.logEndOffset() - recoveryPoint >= config.flushMessages() || log.activeBaseOffset() != flushedSegment) {
            flush();
        } else if (config.flushMs() != Long.MAX_VALUE && timer == null) {
            flushIn(config.flushMs());
        }
    }

    private void flushIn(long delayMs) {
        timer = loop.schedule(loop.nowMs() + delayMs, () -> {
            timer = null;
            flush();
        });
    }

    private void flush() {
        if (flushing || recoveryPoint >= log.logEndOffset()) {
            return;
        }
        flushing = true;
        flushedSegment = log.activeBaseOffset();
        long end = log.logEndOffset();
        diskPool.execute(() -> {
            try {
                log.flush();
                loop.execute(() -> onFlushedTo(end));
            } catch (DiskFullException e) {
                loop.execute(() -> onDiskFull(e));
            } catch (IOException e) {
                loop.execute(() -> onFailure(e));
            }
        });
    }

    private void onFlushedTo(long end) {
        flushing = false;
        recoveryPoint = Math.max(recoveryPoint, end);
        if (!stopped) {
            onFlushed.run();
        }
    }

    /** Ignores failures of a log that the partition has already closed. */
    private void onFailure(IOException cause) {
        if (!stopped) {
            onFailed.accept(cause);
        }
    }

    private void onDiskFull(DiskFullException cause) {
        flushing = false;
        if (!stopped) {
            onFull.accept(cause);
            if (timer == null) {
                flushIn(DISK_FULL_RETRY_MS);
            }
        }
    }

    void stop() {
        stopped = true;
        if (timer != null) {
            timer.cancel();
        }
    }
}
