package dev.millrace.streams.state.table;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.apache.kafka.common.errors.InterruptException;

/** Sorts rows and writes them with their checkpoint, once, on the first thread that runs it or waits for it. Any thread. */
final class DetachedWrite implements Runnable {

    private final FutureTask<?> write;
    private final long memoryBytes;

    DetachedWrite(TableStorage storage, PackedRows rows, byte[] floor, Checkpoint checkpoint) {
        this.write = new FutureTask<>(() -> rows.moveTo(storage, floor, checkpoint), true);
        this.memoryBytes = rows.memoryBytes();
    }

    @Override
    public void run() {
        write.run();
    }

    boolean hasEnded() {
        return write.isDone();
    }

    /** Returns the memory that the rows take until they are written. */
    long memoryBytes() {
        return hasEnded() ? 0 : memoryBytes;
    }

    /** Waits for the end of the write, and throws its exception. */
    void await() {
        write.run();
        try {
            write.get();
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            throw new IllegalStateException("A checkpoint can't be written: " + e.getCause(), e.getCause());
        }
    }
}
