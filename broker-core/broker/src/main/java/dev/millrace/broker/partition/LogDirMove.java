package dev.millrace.broker.partition;

import dev.millrace.broker.log.LogCopy;
import dev.millrace.broker.log.PartitionLog;
import dev.millrace.broker.log.disk.Disk;
import dev.millrace.broker.partition.directory.FutureReplica;
import dev.millrace.broker.partition.directory.LogDirectories.Place;
import dev.millrace.broker.partition.directory.StorageFault;
import dev.millrace.broker.statemachine.Loop;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves one partition to another log directory (KIP-113). Copies on the disk pool in steps and makes decisions between
 * them on the partition's loop. There the future replica replaces the current one as soon as it has caught up.
 *
 * <pre>
 *   log open, cleaner paused, turn ─▶ disk pool: step ─▶ … ─▶ disk pool: flush, mark ─▶ loop: swap ─▶ disk pool: delete the old one
 *                 ▲                                    │                          │ new records arrived
 *                 └────────────────────────────────────┴──────────────────────────┘
 * </pre>
 */
final class LogDirMove {

    private static final Logger LOG = LoggerFactory.getLogger(LogDirMove.class);

    private static final long RETRY_DELAY_MS = 10_000;

    /** Wait in short intervals, because the rate limit can change. */
    private static final long PACE_CHECK_MS = 1_000;

    /** Delay when the log has nothing to copy although the copy has not reached its end. */
    private static final long IDLE_DELAY_MS = 100;

    /**
     * Maximum number of times that new appends may delay the swap. After that the loop copies the rest itself, which is
     * no more than producers appended since the last step.
     */
    private static final int CATCH_UPS_MAX = 5;

    private static final int LAST_BYTES_MAX = 1 << 18;

    private final Partition partition;
    private final Place place;
    private final Disk source;
    private final MoveFiles files;
    private final Environment environment;
    private final Executor diskPool;
    private final Loop loop;

    private @Nullable PartitionLog log;
    private long endAtOpening = Long.MAX_VALUE;
    private boolean cleaningPaused;
    private boolean busy;
    private volatile boolean ended;
    private boolean deleting;

    /** Whether the log was closed or truncated during a step, so that the copy may have records that the log has lost. */
    private boolean reopenAfterStep;

    private int catchUps;
    private Loop.@Nullable Timer timer;
    private @Nullable String reported;
    private final List<Runnable> endCallbacks = new ArrayList<>();

    /** Written on the loop, read by any thread. */
    private volatile @Nullable FutureReplica replica;

    /** The services that a broker's moves share. Called on the partition's loop, unless a method says otherwise. */
    interface Environment {

        /** Returns the scheduler that decides which move copies when. */
        MoveScheduler scheduler();

        /** Stops the cleaning of the partition; {@code quiet} runs on any thread once it has stopped. */
        void pauseCleaning(Partition partition, Runnable quiet);

        /** The move has finished or was cancelled, and all its files are closed. */
        void onEnded(LogDirMove move);

        /** The future replica is now the current one. */
        void onSwapped(LogDirMove move);

        /** Reports a failed disk. Any thread. */
        void failDirectory(Disk disk, Throwable cause);
    }

    LogDirMove(Partition partition, Place place, Disk source, Environment environment, Executor diskPool) {
        this.partition = partition;
        this.place = place;
        this.source = source;
        this.files = new MoveFiles(partition.id(), place, source, environment);
        this.environment = environment;
        this.diskPool = diskPool;
        this.loop = partition.loop();
    }

    Partition partition() {
        return partition;
    }

    /** Returns whether the move has finished or was cancelled. Any thread. */
    boolean isEnded() {
        return ended;
    }

    /** Returns the target directory. */
    Disk target() {
        return place.disk();
    }

    /** Returns the size of the copy. Any thread. */
    long sizeInBytes() {
        FutureReplica open = replica;
        return open == null ? 0 : open.copy().log().sizeInBytes();
    }

    /** Returns how many offsets the copy is behind. Any thread. */
    long lag() {
        FutureReplica open = replica;
        Leadership.Serving serving = partition.servingOrNull();
        return open != null
                ? open.copy().lag()
                : serving != null ? serving.log().logEndOffset() : -1;
    }

    /**
     * Starts the move.
     *
     * @param created runs on the loop with null once the future replica's directory is durable, so that a restart
     *     continues the move; or with the error
     */
    void begin(PartitionLog openLog, Consumer<@Nullable IOException> created) {
        log = openLog;
        busy = true;
        diskPool.execute(() -> {
            IOException error = files.create();
            loop.execute(() -> {
                busy = false;
                created.accept(error);
                if (ended) {
                    finish();
                } else {
                    resume();
                }
            });
        });
    }

    /** Continues the move. After a restart, starts here if the future replica was found. */
    void resume() {
        environment.pauseCleaning(
                partition,
                () -> loop.execute(() -> {
                    cleaningPaused = true;
                    proceed();
                }));
    }

    /** Sets the partition's log, or null when it closes. Call before the first append to a new log. */
    void onLog(@Nullable PartitionLog newLog) {
        log = newLog;
        if (newLog != null) {
            endAtOpening = Math.min(endAtOpening, newLog.logEndOffset());
            proceed();
        } else if (busy) {
            reopenAfterStep = true;
        } else {
            closeReplica();
        }
    }

    private void closeReplica() {
        environment.scheduler().leave(this);
        FutureReplica open = replica;
        if (open != null) {
            busy = true;
            diskPool.execute(() -> {
                files.close(open);
                loop.execute(() -> {
                    replica = null;
                    busy = false;
                    if (ended) {
                        finish();
                    } else {
                        proceed();
                    }
                });
            });
        }
    }

    private void proceed() {
        if (busy || ended || !cleaningPaused || timer != null || log == null) {
            return;
        }
        if (!environment.scheduler().enter(this, () -> loop.execute(this::proceed))) {
            return;
        }
        long dueMs = environment.scheduler().nextStepMs();
        if (dueMs > loop.nowMs()) {
            waitUntil(Math.min(dueMs, loop.nowMs() + PACE_CHECK_MS));
            return;
        }
        PartitionLog from = log;
        FutureReplica open = replica;
        long nowMs = loop.nowMs();
        int bytesMax = environment.scheduler().stepBytes();
        long end = endAtOpening;
        busy = true;
        diskPool.execute(() -> {
            MoveFiles.Step step = files.step(open, from, end, bytesMax, nowMs);
            loop.execute(() -> onStepped(step));
        });
    }

    private void waitUntil(long untilMs) {
        timer = loop.schedule(untilMs, () -> {
            timer = null;
            proceed();
        });
    }

    private void onStepped(MoveFiles.Step step) {
        busy = false;
        replica = step.replica();
        environment.scheduler().onCopied(step.bytes(), loop.nowMs());
        if (ended) {
            finish();
        } else if (log == null || reopenAfterStep) {
            reopenAfterStep = false;
            closeReplica();
        } else if (log != step.from()) {
            proceed(); // the result belongs to a log that has been replaced
        } else if (step.error() != null || step.replica() == null) {
            onFailure(Objects.requireNonNull(step.error()));
        } else {
            endAtOpening =
                    Long.MAX_VALUE; // the copy was opened and truncated to the log, which makes this bound obsolete
            if (step.bytes() == 0) {
                trySwap(step.replica());
            } else {
                proceed();
            }
        }
    }

    private void trySwap(FutureReplica open) {
        try {
            if (!open.isReady() && ++catchUps > CATCH_UPS_MAX) {
                copyTheRest(open);
            }
            if (open.isReady()) {
                swap(open);
                return;
            }
        } catch (IOException | RuntimeException e) {
            onFailure(e);
            return;
        }
        if (catchUps > CATCH_UPS_MAX) {
            waitUntil(loop.nowMs() + IDLE_DELAY_MS);
        } else {
            proceed();
        }
    }

    private static void copyTheRest(FutureReplica open) throws IOException {
        int bytes = 0;
        int copied = 1;
        while (copied > 0 && bytes < LAST_BYTES_MAX) {
            copied = open.copy().step(LAST_BYTES_MAX, 0);
            bytes += copied;
        }
    }

    private void swap(FutureReplica open) {
        PartitionLog moved;
        try {
            moved = open.swap();
        } catch (IOException e) {
            onSwapFailed(open, e);
            return;
        }
        PartitionLog old = partition.replaceLog(moved);
        environment.onSwapped(this); // First, so that other threads find an ended move's partition in its target.
        ended = true;
        busy = true;
        environment.scheduler().leave(this);
        LOG.info(
                "partition moved partition={} from={} to={} logEndOffset={}",
                partition.id().topicPartition(),
                source.describe(""),
                target().describe(""),
                moved.logEndOffset());
        long deleteAtMs = loop.nowMs() + partition.config().log().fileDeleteDelayMs();
        diskPool.execute(() -> {
            files.finishSwap(open, old, task -> loop.schedule(deleteAtMs, () -> diskPool.execute(task)));
            loop.execute(() -> {
                replica = null;
                onClosed();
            });
        });
    }

    /** The rename may have succeeded despite the error, so the marker that makes it count must go. */
    private void onSwapFailed(FutureReplica open, IOException cause) {
        try {
            open.revokeSwap();
        } catch (IOException e) {
            environment.failDirectory(source, e);
        }
        onFailure(cause);
    }

    private void onFailure(Exception error) {
        StorageFault fault = StorageFault.of(error);
        boolean ofSource = error instanceof LogCopy.SourceFailedException;
        String message = error.getMessage() == null ? error.toString() : error.getMessage();
        if (!message.equals(reported)) {
            reported = message;
            LOG.warn(
                    "can't move the partition, retrying partition={} to={} retryMs={} error={}",
                    partition.id().topicPartition(),
                    target().describe(""),
                    RETRY_DELAY_MS,
                    error.toString());
            LOG.debug("can't move the partition partition={}", partition.id().topicPartition(), error);
        }
        if (fault == StorageFault.DIRECTORY) {
            environment.failDirectory(ofSource ? source : target(), error);
        }
        environment.scheduler().leave(this);
        waitUntil(loop.nowMs() + RETRY_DELAY_MS);
        if (fault == StorageFault.LOG && !ofSource) {
            closeReplica(); // then reopen it
        }
    }

    /**
     * Cancels the move.
     *
     * @param delete whether to delete the copy
     * @param then runs on the loop once all files are closed
     */
    void end(boolean delete, Runnable then) {
        endCallbacks.add(then);
        deleting |= delete;
        if (!ended) {
            ended = true;
            environment.scheduler().leave(this);
            if (timer != null) {
                timer.cancel();
            }
            if (!busy) {
                finish();
            }
        }
    }

    /** Abandons the move because the target directory failed. The next start cleans up its files. */
    void abandon() {
        FutureReplica open = replica;
        if (open != null) {
            diskPool.execute(open.copy().log()::abandon);
        }
        end(false, () -> {});
    }

    private void finish() {
        FutureReplica open = replica;
        boolean delete = deleting;
        busy = true;
        diskPool.execute(() -> {
            if (delete) {
                files.delete(open, diskPool);
            } else if (open != null) {
                files.close(open);
            }
            loop.execute(() -> {
                replica = null;
                onClosed();
            });
        });
    }

    private void onClosed() {
        environment.onEnded(this);
        List.copyOf(endCallbacks).forEach(Runnable::run);
        endCallbacks.clear();
    }
}
