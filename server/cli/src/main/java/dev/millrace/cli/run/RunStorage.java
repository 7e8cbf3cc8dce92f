package dev.millrace.cli.run;

import dev.millrace.connect.worker.supervision.HeapWatch;
import dev.millrace.server.UserError;
import dev.millrace.server.assembly.MillraceServer;

/** Watches the disk and the heap of a run, and closes its server accordingly. Not thread-safe. */
final class RunStorage {
    /** Time to close the remaining parts in order when nothing can be written. */
    private static final long ABANDON_MS = 2_000;

    private final DataDirectory folder;
    private final MillraceServer server;
    private final boolean holdsTopics;
    private boolean lost;

    /** @param holdsTopics whether the server has the run's broker */
    RunStorage(DataDirectory folder, MillraceServer server, boolean holdsTopics) {
        this.folder = folder;
        this.server = server;
        this.holdsTopics = holdsTopics;
    }

    /** @throws UserError when the disk is full or has failed, or the heap is exhausted */
    void require() {
        if (HeapWatch.OF_PROCESS.isExhausted()) {
            lost = true;
            throw HeapWatch.OF_PROCESS.problem().inside(UserError::new);
        }
        try {
            folder.requireRoom();
            String failure = server.failure().toCompletableFuture().getNow(null);
            if (failure != null) {
                throw new UserError(failure);
            }
        } catch (UserError e) {
            lost = holdsTopics;
            throw e;
        }
    }

    /** Returns whether the broker has lost its disk, or the process is out of memory. */
    boolean isLost() {
        return lost;
    }

    /** Returns the error of the disk or heap if there is one. That can show as any other error first, such as a write without an answer. */
    static RuntimeException causeOf(RuntimeException failure, Runnable check) {
        try {
            check.run();
            return failure;
        } catch (UserError cause) {
            cause.addSuppressed(failure);
            return cause;
        }
    }

    /**
     * Closes the server. Tasks and producers wait until their records are acknowledged. On a full disk or heap they would wait for
     * all timeouts and save nothing, and the next run repeats the work anyway.
     */
    void closeServer() throws InterruptedException {
        if (lost || HeapWatch.OF_PROCESS.isExhausted()) {
            server.abandon(ABANDON_MS);
        } else {
            server.close();
        }
    }
}
