package dev.millrace.connector.jdbc.source.query;

import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Term;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * One task's share of the heap. The more source tasks a JVM runs, the smaller are their pages and fetches. A row that exceeds a
 * fetch is wide, and the tasks take turns with such rows. One thread at a time.
 */
public final class HeapShare implements AutoCloseable {

    private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

    /** The driver, the record and the converter each copy a row, some several times. */
    static final long ROW_BYTES_MAX = HEAP_BYTES / 20;

    /** For one page of each task. A task holds about five: two in its queue, and one each in driver, reader and worker. */
    private static final long PAGES_BYTES = HEAP_BYTES / 48;

    private static final long PAGE_BYTES_MIN = 128 << 10;
    private static final long PAGE_BYTES_MAX = 8 << 20;
    private static final long FETCH_BYTES_MAX = 2 << 20;
    private static final long STOP_CHECK_MS = 100;
    private static final long WARNING_MS = 60_000;

    private static final AtomicInteger TASKS = new AtomicInteger();
    private static final Semaphore WIDE_TURN = new Semaphore(1, true);

    private final BooleanSupplier isStopped;
    private final Runnable awaitWorker;
    private boolean hasTurn;
    private boolean warned;

    /**
     * Counts the task in, until it is closed.
     *
     * @param awaitWorker returns when the worker has taken all records and asks for more
     */
    public HeapShare(BooleanSupplier isStopped, Runnable awaitWorker) {
        this.isStopped = isStopped;
        this.awaitWorker = awaitWorker;
        TASKS.incrementAndGet();
    }

    long pageBytes() {
        return Math.max(PAGE_BYTES_MIN, Math.min(PAGES_BYTES / TASKS.get(), PAGE_BYTES_MAX));
    }

    long fetchBytes() {
        return Math.min(pageBytes(), FETCH_BYTES_MAX);
    }

    /**
     * Waits until no other task holds wide rows.
     *
     * @throws CancellationException when the task stops meanwhile
     */
    void takeTurn(Term relation) {
        try {
            for (long waitedMs = 0; !hasTurn; waitedMs += STOP_CHECK_MS) {
                if (isStopped.getAsBoolean()) {
                    throw new CancellationException();
                }
                if (waitedMs >= WARNING_MS && !warned) {
                    warned = true;
                    Code.OUT_OF_MEMORY.warn(
                            "A wide row of {} waits for memory that another JDBC source holds; resume or stop paused ones",
                            relation);
                }
                hasTurn = WIDE_TURN.tryAcquire(STOP_CHECK_MS, TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException();
        }
    }

    /** Waits until the worker is done with the wide rows that were passed on, if there can be any. */
    void awaitWideRows() {
        if (hasTurn) {
            awaitWorker.run();
        }
    }

    void endTurn() {
        if (hasTurn) {
            hasTurn = false;
            WIDE_TURN.release();
        }
    }

    @Override
    public void close() {
        TASKS.decrementAndGet();
    }
}
