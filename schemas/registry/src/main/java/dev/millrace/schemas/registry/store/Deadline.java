package dev.millrace.schemas.registry.store;

import dev.millrace.schemas.registry.log.LogException;
import dev.millrace.schemas.registry.log.LogException.Kind;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Bounds all waits and retries of one read or write. */
final class Deadline {

    private static final Logger LOG = LoggerFactory.getLogger(Deadline.class);

    /** The longest wait for one answer. A new attempt then finds the successor of a broker that has failed. */
    static final Duration STEP_MAX = Duration.ofSeconds(5);

    private final String topic;
    private final Duration timeout;
    private final long startNs = System.nanoTime();

    Deadline(String topic, Duration timeout) {
        this.topic = topic;
        this.timeout = timeout;
    }

    /** Returns the deadline for a step that begins at this moment. */
    Deadline step() {
        Duration left = left();
        return new Deadline(topic, left.compareTo(STEP_MAX) < 0 ? left : STEP_MAX);
    }

    Duration left() {
        return Duration.ofNanos(Math.max(0, timeout.toNanos() - (System.nanoTime() - startNs)));
    }

    /**
     * Repeats an attempt until it succeeds.
     *
     * @throws LogException for a failure that lasts, and when the time is over
     */
    <T> T retry(Supplier<T> attempt) {
        for (int failures = 1; ; failures++) {
            try {
                return attempt.get();
            } catch (KafkaException e) {
                if (!ClientFailures.isTransient(e)) {
                    throw ClientFailures.lasting(topic, e);
                }
                LOG.debug("An attempt failed: topic={} failures={} error={}", topic, failures, e.toString());
                long pauseMs =
                        Backoff.pauseMs(failures, ThreadLocalRandom.current().nextDouble());
                if (pauseMs >= left().toMillis()) {
                    throw timedOut(e);
                }
                pause(pauseMs);
            }
        }
    }

    void pause(long pauseMs) {
        try {
            Thread.sleep(pauseMs);
        } catch (InterruptedException e) {
            throw ClientFailures.lasting(topic, new InterruptException(e));
        }
    }

    /**
     * Waits for the lock.
     *
     * @throws LogException when the time is over
     */
    void lock(Lock lock) {
        try {
            if (!lock.tryLock(left().toNanos(), TimeUnit.NANOSECONDS)) {
                throw timedOut(new TimeoutException("earlier requests are still waiting"));
            }
        } catch (InterruptedException e) {
            throw ClientFailures.lasting(topic, new InterruptException(e));
        }
    }

    /**
     * Waits one step for a client's answer.
     *
     * @throws KafkaException of the client, or a timeout
     */
    <T> T await(Future<T> answer, String request) {
        try {
            return answer.get(step().left().toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof KafkaException cause ? cause : new KafkaException(e.getCause());
        } catch (java.util.concurrent.TimeoutException e) {
            throw new TimeoutException("no answer to " + request, e);
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    private LogException timedOut(KafkaException last) {
        return new LogException(
                Kind.TIMEOUT,
                "The brokers did not serve the schemas' topic " + topic + " within " + timeout.toSeconds()
                        + " s: try again, or check the cluster (" + ClientFailures.reason(last) + ")",
                last);
    }
}
