package dev.millrace.broker.metrics;

import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InterruptException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An answer that a scrape waits for, and does without if it fails or is late. Any thread. */
final class Answer<R> implements ResponseCallback<R> {

    private static final Logger LOG = LoggerFactory.getLogger(Answer.class);

    private final CountDownLatch done = new CountDownLatch(1);
    private volatile @Nullable R value;

    @Override
    public void answer(R answer) {
        value = answer;
        done.countDown();
    }

    @Override
    public void fail(ApiException error) {
        LOG.debug("Series are left out of a scrape: error={}", error.toString());
        done.countDown();
    }

    /** @param deadlineNanos by {@link System#nanoTime} */
    Optional<R> await(long deadlineNanos) {
        try {
            return done.await(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS)
                    ? Optional.ofNullable(value)
                    : Optional.empty();
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    static long deadlineIn(long delayMs) {
        return System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(delayMs);
    }
}
