package dev.millrace.console.records.read;

import static org.apache.kafka.clients.consumer.ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG;
import static org.apache.kafka.clients.consumer.ConsumerConfig.AUTO_OFFSET_RESET_CONFIG;
import static org.apache.kafka.clients.consumer.ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG;
import static org.apache.kafka.clients.consumer.ConsumerConfig.FETCH_MAX_BYTES_CONFIG;
import static org.apache.kafka.clients.consumer.ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG;
import static org.apache.kafka.clients.consumer.ConsumerConfig.ISOLATION_LEVEL_CONFIG;
import static org.apache.kafka.clients.consumer.ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG;
import static org.apache.kafka.clients.consumer.ConsumerConfig.METADATA_MAX_AGE_CONFIG;
import static org.apache.kafka.clients.consumer.ConsumerConfig.RETRY_BACKOFF_MS_CONFIG;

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

    private final Function<Map<String, Object>, Consumer<byte[], byte[]>> consumers;
    private final Semaphore loans = new Semaphore(CONSUMERS_MAX, true);
    private final Deque<Consumer<byte[], byte[]>> idleCommitted = new ArrayDeque<>();
    private final Deque<Consumer<byte[], byte[]>> idleUncommitted = new ArrayDeque<>();
    private boolean closed;

    /** @param consumers creates a consumer with these further settings */
    public ConsumerPool(Function<Map<String, Object>, Consumer<byte[], byte[]>> consumers) {
        this.consumers = consumers;
    }

    /** Returns the settings of a consumer for scans. It has no group, and creates no topic. */
    public static Map<String, Object> settings(boolean uncommitted) {
        return Map.of(
                ISOLATION_LEVEL_CONFIG,
                uncommitted ? "read_uncommitted" : "read_committed",
                ALLOW_AUTO_CREATE_TOPICS_CONFIG,
                false,
                ENABLE_AUTO_COMMIT_CONFIG,
                false,
                // Retention may delete the records at a scan's position.
                AUTO_OFFSET_RESET_CONFIG,
                "earliest",
                // A fetch that waits at the end of one partition holds up the next fetch from its broker.
                FETCH_MAX_WAIT_MS_CONFIG,
                5,
                FETCH_MAX_BYTES_CONFIG,
                4 << 20,
                MAX_PARTITION_FETCH_BYTES_CONFIG,
                512 << 10,
                // Each change of the topic waits this long for its metadata.
                RETRY_BACKOFF_MS_CONFIG,
                10,
                METADATA_MAX_AGE_CONFIG,
                10_000);
    }

    /** Runs work with a consumer that has no partitions. */
    public <T> T use(boolean uncommitted, Function<Consumer<byte[], byte[]>, T> work) {
        acquire();
        try {
            Deque<Consumer<byte[], byte[]>> idle = uncommitted ? idleUncommitted : idleCommitted;
            Consumer<byte[], byte[]> consumer = take(idle);
            return run(consumer == null ? consumers.apply(settings(uncommitted)) : consumer, idle, work);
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
