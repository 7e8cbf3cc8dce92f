package dev.millrace.broker.thread;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs a fatal error and halts the process. Shutdown hooks do not run, because they could write corrupt state. Logging
 * can fail for lack of memory, and it can block on a full pipe. In both cases the process still halts, on a thread
 * started in advance.
 */
public final class ProcessHalt implements FatalErrorHandler {

    /** The exit status that the JVM's own ExitOnOutOfMemoryError uses. */
    public static final int STATUS = 3;

    private static final Logger LOG = LoggerFactory.getLogger(ProcessHalt.class);

    private static final long LOG_MS_MAX = 2_000;

    private static final String MESSAGE = "Halting the process after a fatal error: thread=";
    private static final int LINE_BYTES_MAX = 1024;
    private static final int CAUSES_MAX = 32;

    /** The last line after an {@link OutOfMemoryError}. The log may go to a file, and no memory may be left to make a text. */
    private static final byte[] HEAP_LINE = ("millrace: out of memory with a heap of "
                    + (Runtime.getRuntime().maxMemory() >> 20) + " MB: give the process more with MILLRACE_HEAP\n")
            .getBytes(StandardCharsets.US_ASCII);

    /** The JVM reports a refused thread as a lack of memory too. */
    private static final String NO_THREAD = "unable to create native thread";

    private static final byte[] THREAD_LINE =
            "millrace: the system refuses a further thread: raise its limit on threads or on memory\n"
                    .getBytes(StandardCharsets.US_ASCII);

    /** Enough to log one line, and large enough for the garbage collector to reclaim. */
    private static final int RESERVED_BYTES = 128 << 10;

    @SuppressWarnings("resource") // standard error belongs to the JVM
    private static final OutputStream STANDARD_ERROR = new FileOutputStream(FileDescriptor.err);

    private static final ProcessHalt THIS_PROCESS =
            new ProcessHalt(ProcessHalt::log, Runtime.getRuntime()::halt, LOG_MS_MAX, STANDARD_ERROR);

    private final FatalErrorHandler log;
    private final IntConsumer halt;
    private final long logMsMax;
    private final OutputStream err;
    /** Memory to free before logging, in case the heap is full. */
    @SuppressWarnings("UnusedVariable") // only held to be freed
    private byte @Nullable [] reserved = new byte[RESERVED_BYTES];

    /** The message for standard error, in case logging still fails. */
    private final byte[] line = new byte[LINE_BYTES_MAX];

    private int lineEnd;
    private byte @Nullable [] lastLine;
    private volatile boolean halting;

    private final AtomicBoolean started = new AtomicBoolean();
    private final CountDownLatch halted = new CountDownLatch(1);
    private final Thread deadline = new Thread(this::haltAtDeadline, "millrace-halt");

    /** @param err receives the message if logging fails or blocks */
    ProcessHalt(FatalErrorHandler log, IntConsumer halt, long logMsMax, OutputStream err) {
        this.err = err;
        this.log = log;
        this.halt = halt;
        this.logMsMax = logMsMax;
        deadline.setDaemon(true);
        deadline.start();
    }

    /** Returns the handler that halts this JVM. */
    public static ProcessHalt ofThisProcess() {
        return THIS_PROCESS;
    }

    @Override
    public void onError(String owner, Throwable error) {
        if (started.compareAndSet(false, true)) {
            reserved = null;
            prepareLine(owner, error);
            lastLine = lastLineFor(error);
            halting = true;
            LockSupport.unpark(deadline);
            try {
                log.onError(owner, error);
            } catch (Throwable loggingFailed) {
                print(line, lineEnd);
            }
            halt();
        }
        // Another thread is halting the process. This one owns state too, so it must not continue.
        awaitHalt();
    }

    /** Returns null unless the error is one of memory, which reflection and class loading may have wrapped. Allocates nothing. */
    private static byte @Nullable [] lastLineFor(Throwable error) {
        Throwable cause = error;
        for (int depth = 0; cause != null && !(cause instanceof OutOfMemoryError) && depth < CAUSES_MAX; depth++) {
            cause = cause.getCause();
        }
        if (!(cause instanceof OutOfMemoryError)) {
            return null;
        }
        String message = cause.getMessage();
        return message != null && message.startsWith(NO_THREAD) ? THREAD_LINE : HEAP_LINE;
    }

    private static void log(String owner, Throwable error) {
        LOG.error(MESSAGE + "{}, owner={}, error={}", Thread.currentThread().getName(), owner, error.toString(), error);
    }

    /** Fills {@link #line} without allocating an object. */
    private void prepareLine(String owner, Throwable error) {
        int end = put(MESSAGE, 0);
        end = put(Thread.currentThread().getName(), end);
        end = put(", owner=", end);
        end = put(owner, end);
        end = put(", error=", end);
        end = put(error.getClass().getName(), end);
        String message = error.getMessage();
        if (message != null) {
            end = put(": ", end);
            end = put(message, end);
        }
        line[end++] = '\n';
        lineEnd = end;
    }

    /** Writes to the file descriptor itself: the logger and System.err may be blocked. */
    private void print(byte[] text, int length) {
        try {
            err.write(text, 0, length);
        } catch (IOException | RuntimeException | Error e) {
            // There is no other place to report to.
        }
    }

    /** Closes the stream too. Other threads go on reporting their errors while the JVM halts. */
    private void printLast(byte[] text) {
        try (err) {
            err.write(text);
        } catch (IOException | RuntimeException | Error e) {
            // There is no other place to report to.
        }
    }

    /** Truncates long text. Characters outside ASCII are not preserved. */
    private int put(String text, int from) {
        int end = from;
        for (int i = 0; i < text.length() && end < LINE_BYTES_MAX - 1; i++) {
            line[end++] = (byte) text.charAt(i);
        }
        return end;
    }

    private void haltAtDeadline() {
        while (!halting) {
            LockSupport.park(this);
        }
        long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(logMsMax);
        for (long left = logMsMax; left > 0 && halted.getCount() > 0; ) {
            LockSupport.parkNanos(this, TimeUnit.MILLISECONDS.toNanos(left));
            left = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime());
        }
        if (halted.getCount() > 0) {
            print(line, lineEnd);
            halt();
        }
    }

    private void halt() {
        if (lastLine != null) {
            printLast(lastLine);
        }
        halt.accept(STATUS);
        halted.countDown();
    }

    private void awaitHalt() {
        boolean interrupted = false;
        while (halted.getCount() > 0) {
            try {
                halted.await();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
