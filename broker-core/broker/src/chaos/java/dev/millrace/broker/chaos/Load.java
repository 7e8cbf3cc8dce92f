package dev.millrace.broker.chaos;

import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.StringSerializer;

/** A client with its own thread that keeps working through all failures of the broker until the test ends it. */
abstract class Load implements AutoCloseable {

    private static final int JOIN_SECONDS_MAX = 120;

    /** Longer than any test, because a running client must never give up. */
    static final int PATIENCE_MS = 3_600_000;

    private final Thread thread;
    private volatile boolean finishing;
    private volatile long restMs;
    private volatile Throwable failure;
    private final AtomicLong steps = new AtomicLong();

    Load(String name) {
        thread = new Thread(this::runToEnd, name);
        thread.setDaemon(true);
    }

    /** Performs one action. */
    abstract void step() throws Exception;

    /** Completes the work that is in progress; the broker is available. */
    abstract void finish() throws Exception;

    /** Increases whenever the broker completes a request for this client. Any thread. */
    long progress() {
        return steps.get();
    }

    final void start() {
        thread.start();
    }

    /** Starts at a limited rate, with a rest after each step. */
    final void startResting(long ms) {
        restMs = ms;
        start();
    }

    private void runToEnd() {
        try {
            while (!finishing) {
                step();
                steps.incrementAndGet();
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(restMs));
            }
            finish();
        } catch (Throwable e) {
            failure = e;
        }
    }

    /** Throws the error that ended the load early. */
    final void check() {
        Throwable cause = failure;
        if (cause != null) {
            throw new AssertionError(thread.getName() + " failed: " + cause, cause);
        }
    }

    /** Tells the client to finish, and waits for it. */
    final void end() throws InterruptedException {
        finishing = true;
        thread.join(TimeUnit.SECONDS.toMillis(JOIN_SECONDS_MAX));
        check();
        if (thread.isAlive()) {
            throw stuck("does not come to an end");
        }
    }

    /** Returns an error with the stack trace of the waiting client. */
    final AssertionError stuck(String how) {
        AssertionError stuck = new AssertionError(thread.getName() + " " + how);
        stuck.setStackTrace(thread.getStackTrace());
        return stuck;
    }

    @Override
    public void close() {
        finishing = true;
        thread.interrupt();
    }

    static void pause(Random random, int millisMax) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1L + random.nextInt(millisMax)));
    }

    /** Uses a long transaction timeout, so that slow restarts on a busy machine abort no transaction. */
    static Map<String, Object> transactional(String id) {
        return Map.of("transactional.id", id, "transaction.timeout.ms", 900_000);
    }

    static KafkaProducer<String, String> producer(String bootstrapServers, Map<String, Object> more) {
        Map<String, Object> config = new java.util.HashMap<>(Map.of(
                "bootstrap.servers",
                bootstrapServers,
                "acks",
                "all",
                "delivery.timeout.ms",
                PATIENCE_MS,
                "request.timeout.ms",
                10_000,
                "max.block.ms",
                PATIENCE_MS,
                "reconnect.backoff.ms",
                20,
                "reconnect.backoff.max.ms",
                100,
                "retry.backoff.ms",
                20,
                "retry.backoff.max.ms",
                100,
                "linger.ms",
                2));
        config.putAll(ClusterSecurity.ofLoad());
        config.putAll(more);
        return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    }
}
