package dev.millrace.broker.request.security;

import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.NotControllerException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.server.authorizer.Authorizer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls the authorizer off the network loops, and answers a request with the result. Any thread. */
record AuthorizerCalls(Authorizer authorizer, Executor pool) {

    private static final Logger LOG = LoggerFactory.getLogger(AuthorizerCalls.class);

    <R> void answer(ResponseCallback<R> callback, Function<Authorizer, CompletableFuture<R>> call) {
        pool.execute(() -> CompletableFuture.completedFuture(authorizer)
                .thenCompose(call)
                .whenComplete((response, failure) -> {
                    if (failure == null) {
                        callback.answer(response);
                    } else if (Errors.maybeUnwrapException(failure) instanceof ApiException known) {
                        callback.fail(known);
                    } else {
                        LOG.error("the authorizer failed", failure);
                        callback.fail(
                                new UnknownServerException("The authorizer failed to handle the request", failure));
                    }
                }));
    }

    /** Completes with all results, in their order. */
    static <T> CompletableFuture<List<T>> all(List<? extends CompletionStage<T>> results) {
        CompletableFuture<List<T>> all = CompletableFuture.completedFuture(new ArrayList<>());
        for (CompletionStage<T> result : results) {
            all = all.thenCombine(result, (earlier, next) -> {
                earlier.add(next);
                return earlier;
            });
        }
        return all;
    }

    /** Fails the whole request if the controller has changed, so that a forwarding broker tries the next one. */
    static void requireController(Optional<ApiException> error) {
        if (error.orElse(null) instanceof NotControllerException replaced) {
            throw replaced;
        }
    }
}
