package dev.millrace.operations.records.read;

import dev.millrace.connect.access.BrokerLogin;
import dev.millrace.connect.worker.config.RequestRefusedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.errors.InterruptException;
import org.jspecify.annotations.Nullable;

/**
 * Lends a few consumers to any number of readers, in the order of their arrival. A consumer serves only the login that it was
 * created with. An idle one has no thread, and is closed after a while, or when its login ends. Any thread.
 */
public final class ConsumerPool implements AutoCloseable {

    static final int IDLE_MAX = 16;

    private static final int CONSUMERS_MAX = 4;
    private static final Duration WAIT_MAX = Duration.ofSeconds(10);

    /** A consumer is closed when it has been idle from one sweep to the next. */
    private static final Duration SWEEP_INTERVAL = Duration.ofMinutes(2);

    /**
     * Responses of this size die in the young generation of an idle server's heap. Larger ones are promoted, and one long search
     * makes the whole heap resident.
     */
    private static final int FETCH_BYTES = 256 << 10;

    private record Kind(BrokerLogin login, boolean uncommitted) {}

    /** @param sweeps the number of sweeps before its return */
    private record Idle(Kind kind, Consumer<byte[], byte[]> consumer, long sweeps) {}

    private final Function<Map<String, Object>, Consumer<byte[], byte[]>> consumers;
    private final Executor later;
    private final Semaphore loans = new Semaphore(CONSUMERS_MAX, true);

    /** In the order of their return. */
    private final List<Idle> idle = new ArrayList<>();

    /** The logins that have read, and have not ended. */
    private final Set<BrokerLogin> logins = new HashSet<>();

    private long sweeps;
    private boolean sweepPlanned;
    private boolean closed;

    /** @param consumers creates a consumer with these settings */
    public ConsumerPool(Function<Map<String, Object>, Consumer<byte[], byte[]>> consumers) {
        this(consumers, CompletableFuture.delayedExecutor(SWEEP_INTERVAL.toMillis(), TimeUnit.MILLISECONDS));
    }

    ConsumerPool(Function<Map<String, Object>, Consumer<byte[], byte[]>> consumers, Executor later) {
        this.consumers = consumers;
        this.later = later;
    }

    /** Runs work with a consumer of this login that has no partitions. */
    public <T> T use(BrokerLogin login, boolean uncommitted, Function<Consumer<byte[], byte[]>, T> work) {
        acquire();
        try {
            if (isNew(login)) {
                login.ended().thenRun(() -> forget(login));
            }
            var kind = new Kind(login, uncommitted);
            Consumer<byte[], byte[]> consumer = take(kind);
            return run(consumer == null ? create(kind) : consumer, kind, work);
        } finally {
            loans.release();
        }
    }

    private Consumer<byte[], byte[]> create(Kind kind) {
        Map<String, Object> settings = new HashMap<>(kind.login().clientSettings());
        settings.put(CommonClientConfigs.ENABLE_METRICS_PUSH_CONFIG, false);
        settings.putAll(ScanConsumer.settings(kind.uncommitted(), FETCH_BYTES));
        return consumers.apply(settings);
    }

    private <T> T run(Consumer<byte[], byte[]> consumer, Kind kind, Function<Consumer<byte[], byte[]>, T> work) {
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
            Consumer<byte[], byte[]> surplus = reusable ? keep(consumer, kind) : consumer;
            if (surplus != null) {
                close(surplus);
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

    private synchronized boolean isNew(BrokerLogin login) {
        return logins.add(login);
    }

    private synchronized @Nullable Consumer<byte[], byte[]> take(Kind kind) {
        for (int i = idle.size() - 1; i >= 0; i--) {
            if (idle.get(i).kind().equals(kind)) {
                return idle.remove(i).consumer();
            }
        }
        return null;
    }

    /** Returns the consumer that has no place: this one if its login has ended, or the oldest one of a full pool. */
    private synchronized @Nullable Consumer<byte[], byte[]> keep(Consumer<byte[], byte[]> consumer, Kind kind) {
        if (closed || !logins.contains(kind.login())) {
            return consumer;
        }
        idle.add(new Idle(kind, consumer, sweeps));
        maybePlanSweep();
        return idle.size() > IDLE_MAX ? idle.remove(0).consumer() : null;
    }

    private synchronized void maybePlanSweep() {
        if (!sweepPlanned && !idle.isEmpty()) {
            sweepPlanned = true;
            later.execute(this::sweep);
        }
    }

    private synchronized void sweep() {
        closeIdle(each -> each.sweeps() < sweeps);
        sweeps++;
        sweepPlanned = false;
        maybePlanSweep();
    }

    private synchronized void forget(BrokerLogin login) {
        logins.remove(login);
        closeIdle(each -> each.kind().login().equals(login));
    }

    private synchronized void closeIdle(Predicate<Idle> chosen) {
        List<Idle> closing = idle.stream().filter(chosen).toList();
        idle.removeAll(closing);
        closing.forEach(each -> close(each.consumer()));
    }

    private static void close(Consumer<byte[], byte[]> consumer) {
        consumer.close(CloseOptions.timeout(Duration.ZERO));
    }

    @Override
    public synchronized void close() {
        closed = true;
        closeIdle(each -> true);
    }
}
