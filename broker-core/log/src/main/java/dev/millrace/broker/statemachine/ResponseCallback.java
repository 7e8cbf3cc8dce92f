package dev.millrace.broker.statemachine;

import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.kafka.common.errors.ApiException;

/**
 * Receives the answer to a command. A {@link Decider} keeps callbacks in its commands and state and refers to them in
 * its answers. Only the host of the decider calls them: exactly one of the two methods, exactly once. Callbacks are
 * compared by identity.
 */
public interface ResponseCallback<R> {

    void answer(R value);

    /** Reports that the host could not execute the command: shard not loaded, append failed or leadership lost. */
    void fail(ApiException error);

    static <R> ResponseCallback<R> of(Consumer<R> onAnswer, Consumer<ApiException> onFailure) {
        return new ResponseCallback<>() {
            @Override
            public void answer(R value) {
                onAnswer.accept(value);
            }

            @Override
            public void fail(ApiException error) {
                onFailure.accept(error);
            }
        };
    }

    /** Returns a callback whose two actions run on the executor. */
    static <R> ResponseCallback<R> on(Executor executor, Consumer<R> onAnswer, Consumer<ApiException> onFailure) {
        return of(
                value -> executor.execute(() -> onAnswer.accept(value)),
                error -> executor.execute(() -> onFailure.accept(error)));
    }
}
