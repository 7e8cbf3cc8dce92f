package dev.millrace.console.records.read;

import dev.millrace.connect.worker.RequestRefusedException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.errors.InterruptException;
import org.jspecify.annotations.Nullable;

/** Lends a few consumers to any number of readers, in the order of their arrival. An idle one has no thread. Any thread. */
public final class ConsumerPool implements AutoCloseable {

    private static final int CONSUMERS_MAX = 4;
    private static final Duration WAIT_MAX = Duration.ofSeconds(10);

    /**
     * Responses of this size die in the young generation of an idle server's heap. Larger ones are promoted, and one long search
     * makes the whole heap resident.
     */
    private static final int FETCH_BYTES = 256 << 10;

    private final Function<Map<String, Object>, Consumer<byte[], byte[]>> consumers;
    private final Semaphore loans = new Semaphore(CONSUMERS_MAX, true);
    private final Deque<Consumer<byte[], byte[]>> idleCommitted = new ArrayDeque<>();
    private final Deque<Consumer<byte[], byte[]>> idleUncommitted = new ArrayDeque<>();
    private boolean closed;

    /** @param consumers creates a consumer with these further settings */
    public ConsumerPool(Function<Map<String, Object>, Consumer<byte[], byte[]>> consumers) {
        this.consumers = consumers;
    }

    /** Runs work with a consumer that has no partitions. */
    public <T> T use(boolean uncommitted, Function<Consumer<byte[], byte[]>, T> work) {
        acquire();
        try {
            Deque<Consumer<byte[], byte[]>> idle = uncommitted ? idleUncommitted : idleCommitted;
            Consumer<byte[], byte[]> consumer = take(idle);
            return run(
                    consumer == null ? consumers.apply(ScanConsumer.settings(uncommitted, FETCH_BYTES)) : consumer,
                    idle,
                    work);
        } finally {
            loans.release();
        }
    }

    private <T> T run(
            Consumer<byte[], byte[]> consumer,
            Deque<Consumer<byte[], byte[]>> idle,
            Function<Consumer<byte[], byte[]>, T> work) {
        boolean reusable = false;
        try {
            T result = work.apply(consumer);
            reusable = true;
            return result;
        } catch (RequestRefusedException e) {
            reusable = true;
            throw e;
        } finally {
            if (reusable) {
                consumer.unsubscribe(); // Frees the records that it has fetched.
            }
            if (!reusable || !keep(consumer, idle)) {
                close(consumer);
            }
        }
    }

    private void acquire() {
        try {
            if (!loans.tryAcquire(WAIT_MAX.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new RequestRefusedException(
                        503, "All " + CONSUMERS_MAX + " readers of records are busy: try again");
            }
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    private synchronized @Nullable Consumer<byte[], byte[]> take(Deque<Consumer<byte[], byte[]>> idle) {
        return idle.pollLast();
    }

    private synchronized boolean keep(Consumer<byte[], byte[]> consumer, Deque<Consumer<byte[], byte[]>> idle) {
        return !closed && idle.add(consumer);
    }

    private static void close(Consumer<byte[], byte[]> consumer) {
        consumer.close(CloseOptions.timeout(Duration.ZERO));
    }

    @Override
    public synchronized void close() {
        closed = true;
        for (Deque<Consumer<byte[], byte[]>> idle : List.of(idleCommitted, idleUncommitted)) {
            idle.forEach(ConsumerPool::close);
            idle.clear();
        }
    }
}
