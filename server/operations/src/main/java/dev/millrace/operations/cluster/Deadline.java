package dev.millrace.operations.cluster;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.errors.InterruptException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The end of a wait that several answers share. Immutable. */
public record Deadline(long endNs) {
    private static final Logger LOG = LoggerFactory.getLogger(Deadline.class);

    public static Deadline after(Duration wait) {
        return new Deadline(System.nanoTime() + wait.toNanos());
    }

    public Duration left() {
        return Duration.ofNanos(Math.max(0, endNs - System.nanoTime()));
    }

    public boolean hasPassed() {
        return left().isZero();
    }

    /** Returns an answer that arrives in time. A late or failed one is empty: the caller shows the figure as unknown. */
    public <T> Optional<T> await(Future<T> answer) {
        try {
            // Each TimeoutException costs a stack trace, and a dead broker leaves thousands of answers open.
            return !answer.isDone() && hasPassed()
                    ? Optional.empty()
                    : Optional.ofNullable(answer.get(left().toNanos(), TimeUnit.NANOSECONDS));
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("An answer is missing: error={}", e.toString());
            return Optional.empty();
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    /** Returns the answers that arrive in time. */
    public <K, T> Map<K, T> awaitEach(Map<K, ? extends Future<T>> answers) {
        Map<K, T> arrived = new HashMap<>();
        answers.forEach((key, answer) -> await(answer).ifPresent(value -> arrived.put(key, value)));
        return arrived;
    }
}
