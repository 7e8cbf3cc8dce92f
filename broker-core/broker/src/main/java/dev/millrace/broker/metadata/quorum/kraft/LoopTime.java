package dev.millrace.broker.metadata.quorum.kraft;

import dev.millrace.broker.statemachine.Loop;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.raft.ExpirationService;

/** A loop's clock and timers, for Kafka's classes. Any thread. */
record LoopTime(Loop loop) implements Time, ExpirationService {
    @Override
    public long milliseconds() {
        return loop.nowMs();
    }

    @Override
    public long nanoseconds() {
        return TimeUnit.MILLISECONDS.toNanos(loop.nowMs());
    }

    @Override
    public <T> CompletableFuture<T> failAfter(long timeoutMs) {
        CompletableFuture<T> future = new CompletableFuture<>();
        Loop.Timer timer =
                loop.scheduleIn(timeoutMs, () -> future.completeExceptionally(Errors.REQUEST_TIMED_OUT.exception()));
        future.whenComplete((result, error) -> timer.cancel());
        return future;
    }

    @Override
    public void sleep(long ms) {
        throw new UnsupportedOperationException("A loop must not block.");
    }

    @Override
    public void waitObject(Object monitor, Supplier<Boolean> condition, long deadlineMs) {
        throw new UnsupportedOperationException("A loop must not block.");
    }
}
